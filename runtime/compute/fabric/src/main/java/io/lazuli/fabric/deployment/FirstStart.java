package io.lazuli.fabric.deployment;

import io.lazuli.spec.role.RoleKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is stored of a deployment while none of its versions has come up. From the format level {@code ATTRIBUTES} on.
 *
 * @param readyRoles the roles that have been Ready all the same, sorted
 * @param unreleased the newest version, if it has failed before its {@code before-update} jobs had succeeded. The current
 *     version then has its package and overrides, but the number 0 and no roles. So any update runs those jobs
 */
public record FirstStart(List<String> readyRoles, Optional<Version> unreleased) {

    public FirstStart {
        readyRoles = readyRoles.stream().distinct().sorted().toList();
    }

    /** Whether these include all roles of the version that have instances. */
    public static boolean coverAllRoles(Collection<String> readyRoles, Version version) {
        return version.roles().stream().filter(role -> role.kind() != RoleKind.JOB && role.instances() > 0)
                .allMatch(role -> readyRoles.contains(role.name()));
    }

    /** With further Ready roles, for a live version. It is empty if that version has come up with them. */
    static Optional<FirstStart> of(Optional<FirstStart> known, Collection<String> moreRoles, Version live) {
        List<String> ready = Stream.concat(known.stream().flatMap(first -> first.readyRoles().stream()), moreRoles.stream())
                .filter(role -> live.role(role).isPresent()).toList();
        return coverAllRoles(ready, live) ? Optional.empty() : Optional.of(new FirstStart(ready, Optional.empty()));
    }
}
