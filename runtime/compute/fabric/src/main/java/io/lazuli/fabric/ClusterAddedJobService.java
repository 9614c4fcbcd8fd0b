package io.lazuli.fabric;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.AddedJobService;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.job.AddedJobRoles;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.role.RoleKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Hands added jobs to the entities of deployments. Keeps no state. */
record ClusterAddedJobService(FabricActors actors, JobService jobs) implements AddedJobService {

    static final String FEATURE = "added jobs, which need format level " + FormatLevel.RECIPES;

    @Override
    public CompletionStage<JobService.JobInfo> add(String deployment, AddedJob job) {
        return withState(deployment, state -> actors
                .change(deployment, new DeploymentRequest.AddJob(AddedJobRoles.resolved(state, job)))
                .thenCompose(changed -> jobs.list(deployment))
                .thenApply(list -> list.jobs().stream().filter(info -> info.added().isPresent() && info.role().equals(job.name()))
                        .findAny().orElseThrow(() -> new FabricException(FabricErrorCode.UNAVAILABLE,
                                "the job is stored, but the controller has not heard of it yet; try again"))));
    }

    @Override
    public CompletionStage<List<Integer>> remove(String deployment, String job) {
        return withState(deployment, state -> {
            boolean hidden = state.addedJob(job).orElseThrow(() -> notAdded(state, job)).isHiddenBy(state.latest().roles());
            return actors.change(deployment, new DeploymentRequest.RemoveJob(job))
                    .thenCompose(changed -> hidden ? CompletableFuture.completedStage(List.of()) : stopRuns(deployment, job));
        });
    }

    private static FabricException notAdded(DeploymentState state, String job) {
        return state.latest().role(job).filter(role -> role.kind() == RoleKind.JOB).isPresent()
                ? new FabricException(FabricErrorCode.JOB_REFUSED, "the job '" + job + "' belongs to the package of '"
                        + state.name() + "'; remove it there, and deploy again")
                : new FabricException(FabricErrorCode.JOB_NOT_FOUND,
                        "'" + state.name() + "' has no job '" + job + "'; 'lazuli jobs " + state.name() + "' lists its jobs");
    }

    private CompletionStage<List<Integer>> stopRuns(String deployment, String job) {
        return jobs.list(deployment).thenCompose(list -> {
            List<Integer> active = list.runs().stream().filter(run -> run.role().equals(job) && !run.result().hasEnded())
                    .map(JobService.RunInfo::number).toList();
            return FabricActors.found(active, number -> jobs.stop(deployment, job, number).thenApply(Optional::of))
                    .thenApply(stopped -> active);
        }).exceptionally(failure -> {
            throw new FabricException(FabricErrorCode.UNAVAILABLE, "the job is removed, but its runs may go on ("
                    + FabricAsking.rootMessage(failure) + "); 'lazuli jobs stop " + deployment + "/" + job + "' stops them",
                    failure);
        });
    }

    private <T> CompletionStage<T> withState(String name, Function<DeploymentState, CompletionStage<T>> work) {
        return FabricActors.answering(name, () -> actors.reached(FormatLevel.RECIPES, FEATURE)
                .thenCompose(level -> actors.existing(actors.deadlineNanos(), name)).thenCompose(work));
    }
}
