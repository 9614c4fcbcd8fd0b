package io.lazuli.fabric.job;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the role of an added job from the role that it names, as {@link OneOffs} does for a single command. Pure. */
public final class AddedJobRoles {

    private AddedJobRoles() {}

    /**
     * The job with the default role, if it names none.
     *
     * @throws FabricException if there is no such role, or that role cannot run the command
     */
    public static AddedJob resolved(DeploymentState state, AddedJob job) {
        List<RoleSpec> roles = state.latest().roles();
        if (roles.isEmpty()) {
            throw refusal("'" + state.name() + "' has no roles before its first version has started; wait for that");
        }
        String names = roles.stream().map(RoleSpec::name).collect(Collectors.joining(", "));
        RoleSpec role = job.role().isEmpty()
                ? defaultRole(roles).orElseThrow(() -> refusal("'" + state.name() + "' has several roles (" + names
                        + "); name the one whose settings and volumes the job gets, with --role"))
                : state.latest().role(job.role()).orElseThrow(() -> new FabricException(FabricErrorCode.ROLE_NOT_FOUND,
                        "deployment '" + state.name() + "' has no role '" + job.role() + "'; it has " + names));
        // The entrypoint of an image may take any words.
        if (!role.options().hasOwnImage() || job.skipsEntrypoint()) {
            requireProgram("'lazuli jobs add " + state.name() + " " + job.name() + " -- ", job.command());
        }
        return job.withRole(role.name());
    }

    private static Optional<RoleSpec> defaultRole(List<RoleSpec> roles) {
        return Stream.<Predicate<RoleSpec>>of(role -> role.name().equals(RoleSpec.MAIN_ROLE),
                        role -> role.kind() == RoleKind.WEB, role -> role.kind() != RoleKind.JOB, role -> true)
                .map(test -> roles.stream().filter(test).toList()).filter(found -> found.size() == 1).map(List::getFirst)
                .findFirst();
    }

    /** A whole line in quotes would fail only at the first scheduled time. */
    private static void requireProgram(String suggestion, List<String> command) {
        Optional<String> objection = OneOffs.objectionToCommand(suggestion, command);
        if (objection.isPresent()) {
            throw refusal(objection.get());
        }
        if (command.size() == 1 && command.getFirst().chars().anyMatch(Character::isWhitespace)) {
            throw refusal("the command is one word with spaces, and no shell splits it; leave out the quotes, or write "
                    + suggestion + "sh -c TEXT'");
        }
    }

    private static FabricException refusal(String message) {
        return new FabricException(FabricErrorCode.JOB_REFUSED, message);
    }

    /** Of the added jobs that can run with the current version. */
    static List<RoleSpec> ofCurrentVersion(DeploymentState state) {
        return state.addedJobs().stream().flatMap(job -> of(job, state.roles(), List.of()).stream()).toList();
    }

    /**
     * Empty if the job cannot run with these roles.
     *
     * @param arguments of a run by hand. Only an image has them in its command
     */
    static Optional<RoleSpec> of(AddedJob job, List<RoleSpec> roles, List<String> arguments) {
        return job.roleIn(roles).map(role -> {
            ImageOptions image = role.options().image().withDependencies(List.of(), List.of());
            Stream<String> words =
                    Stream.concat(job.command().stream(), role.options().hasImage() ? arguments.stream() : Stream.empty());
            RoleOptions options = OneOffs.running(RunVolumes.ofInstance(role, 0), "").options()
                    .withCommand(words.map(OneOffs::escaped).toList()).with("job", job.options())
                    .with("sizing", new Sizing(ScaleRule.NONE, role.options().sizing().resources(), false))
                    .withImage(!role.options().hasImage() ? ImageOptions.NONE
                            : job.skipsEntrypoint() ? OneOffs.withoutEntrypoint(image) : image);
            // Beside an instance, nodes trust the entrypoint of a job. That of another role may start a second server.
            RoleKind kind = role.options().hasOwnImage() ? role.kind() : RoleKind.JOB;
            return new RoleSpec(job.name(), kind, "", Isolation.PROCESS, role.memoryMib(), role.stopTimeoutMillis(),
                    role.settings(), 0, options, role.secrets());
        });
    }
}
