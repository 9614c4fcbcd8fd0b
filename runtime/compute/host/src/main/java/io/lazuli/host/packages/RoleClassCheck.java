package io.lazuli.host.packages;

import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.workflow.Signature;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the commands of an entity and the types of a workflow. It runs none of their code. */
final class RoleClassCheck {

    private RoleClassCheck() {}

    static void checkCommands(RoleManifest role, Class<?> roleClass) throws InvalidPackageException {
        String who = "role '" + role.name() + "'";
        Set<String> known;
        try {
            known = Commands.of(roleClass).names();
        } catch (IllegalArgumentException | TypeNotPresentException | LinkageError e) {
            throw new InvalidPackageException(InvalidPackageException.Code.UNUSABLE_CLASS, who + ": " + e.getMessage());
        }
        EntityOptions options = role.options().entity();
        for (String named : Stream.concat(options.httpCommands().stream(), Stream.of(options.stateCommand())).toList()) {
            if (!named.isEmpty() && !known.contains(named)) {
                throw new InvalidPackageException(
                        InvalidPackageException.Code.UNKNOWN_CLASS, who + " has no command '" + named + "'; it has " + known);
            }
        }
    }

    static void checkTypes(RoleManifest role, Class<?> roleClass) throws InvalidPackageException {
        try {
            Signature.of(roleClass);
        } catch (IllegalArgumentException | TypeNotPresentException | LinkageError e) {
            throw new InvalidPackageException(
                    InvalidPackageException.Code.UNUSABLE_CLASS, "role '" + role.name() + "': " + e.getMessage());
        }
    }
}
