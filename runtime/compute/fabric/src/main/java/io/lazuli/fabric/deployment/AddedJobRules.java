package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.DeploymentState.Decision;
import io.lazuli.spec.role.RoleSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides on the added jobs of an active deployment, and on versions with which they could not run. Pure. */
public final class AddedJobRules {

    private AddedJobRules() {}

    static Decision decide(DeploymentState state, DeploymentRequest.AddedJobRequest request, long nowMillis) {
        return switch (request) {
            case DeploymentRequest.AddJob(AddedJob job) when state.addedJobs().contains(job) -> Decision.nothing();
            case DeploymentRequest.AddJob(AddedJob job) -> obstacle(state, job)
                    .map(reason -> Decision.refuse(FabricErrorCode.JOB_REFUSED, reason))
                    .orElseGet(() -> change(Stream.concat(state.addedJobs().stream(), Stream.of(job)), nowMillis));
            case DeploymentRequest.RemoveJob(String name) -> state.addedJob(name).isEmpty() ? Decision.nothing()
                    : change(state.addedJobs().stream().filter(job -> !job.name().equals(name)), nowMillis);
        };
    }

    private static Decision change(Stream<AddedJob> jobs, long nowMillis) {
        return Decision.persist(
                new DeploymentEvent.AddedJobsChanged(jobs.sorted(Comparator.comparing(AddedJob::name)).toList(), nowMillis));
    }

    private static Optional<String> obstacle(DeploymentState state, AddedJob job) {
        String name = state.name();
        if (state.addedJob(job.name()).isPresent()) {
            return Optional.of("'" + name + "' has another job '" + job.name() + "' already; choose another name, or run "
                    + removal(state, job) + " first");
        }
        if (job.isHiddenBy(state.latest().roles())) {
            return Optional.of("the package of '" + name + "' has a role '" + job.name() + "' already; choose another name");
        }
        if (state.addedJobs().size() >= AddedJob.MAX_PER_DEPLOYMENT) {
            return Optional.of("a deployment can have at most " + AddedJob.MAX_PER_DEPLOYMENT + " added jobs; remove one first");
        }
        return Stream.concat(Stream.of(state.latest()), state.update().map(Update::target).stream())
                .flatMap(version -> job.conflictWith(version.roles()).stream().map(conflict -> "version " + version.number()
                        + " of '" + name + "' " + conflict + "; 'lazuli history " + name + "' shows its update"))
                .findFirst();
    }

    /**
     * For a deploy. A job that a rollback has suspended already does not hold it up.
     *
     * @throws FabricException if a job that can run now could not run with these roles
     */
    public static void requireFit(DeploymentState state, List<RoleSpec> next) {
        for (AddedJob job : state.addedJobs()) {
            Optional<String> conflict = job.conflictWith(next);
            if (conflict.isPresent() && job.roleIn(state.latest().roles()).isPresent()) {
                throw new FabricException(FabricErrorCode.JOB_REFUSED, "the package " + conflict.get() + ", so the added job '"
                        + job.name() + "' could not run any more; run " + removal(state, job) + " first");
            }
        }
    }

    /** A sentence for each job that cannot run with these roles. */
    public static List<String> warnings(DeploymentState state, List<RoleSpec> next) {
        return state.addedJobs().stream().flatMap(job -> job.conflictWith(next).stream().map(conflict -> "the added job '"
                + job.name() + "' cannot run with this version, which " + conflict + ". It is kept until "
                + removal(state, job))).toList();
    }

    /** Why the job does not run now. */
    public static Optional<String> suspension(DeploymentState state, AddedJob job) {
        return job.conflictWith(state.latest().roles()).map(conflict -> "version " + state.latest().number() + " " + conflict);
    }

    private static String removal(DeploymentState state, AddedJob job) {
        return "'lazuli jobs rm " + state.name() + " " + job.name() + "'";
    }
}
