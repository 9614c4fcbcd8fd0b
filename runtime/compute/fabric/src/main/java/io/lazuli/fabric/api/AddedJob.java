package io.lazuli.fabric.api;

import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;

/**
 * A command that a person has given to a deployment as a job. It belongs to no version: each run takes its image, settings and
 * volumes from the role as that is then. From the format level {@code RECIPES} on.
 *
 * @param role empty only in a request, for the default role
 * @param command the words as they were given
 * @param skipsEntrypoint whether the command runs without the entrypoint of an image
 */
public record AddedJob(String name, String role, List<String> command, JobOptions options, boolean skipsEntrypoint) {

    /** They are a part of the deployment's state, which travels in one message. */
    public static final int MAX_PER_DEPLOYMENT = 32;

    public AddedJob {
        command = List.copyOf(command);
    }

    public AddedJob withRole(String other) {
        return new AddedJob(name, other, command, options, skipsEntrypoint);
    }

    /** Its role among those of a version. It is empty if the job cannot run with that version. */
    public Optional<RoleSpec> roleIn(List<RoleSpec> roles) {
        return isHiddenBy(roles) ? Optional.empty() : roles.stream().filter(any -> any.name().equals(role)).findAny();
    }

    /** Whether one of the roles has its name. That name then means the role. */
    public boolean isHiddenBy(List<RoleSpec> roles) {
        return roles.stream().anyMatch(any -> any.name().equals(name));
    }

    /** Why it cannot run with these roles. The text follows a subject such as "the package". */
    public Optional<String> conflictWith(List<RoleSpec> roles) {
        if (isHiddenBy(roles)) {
            return Optional.of("has a role '" + name + "' of its own");
        }
        return roleIn(roles).isPresent() ? Optional.empty() : Optional.of("has no role '" + role + "'");
    }
}
