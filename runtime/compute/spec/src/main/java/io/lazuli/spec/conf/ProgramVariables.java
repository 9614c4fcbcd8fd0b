package io.lazuli.spec.conf;

import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The environment variables that the cloud sets for a program, and which settings fit beside them. */
public final class ProgramVariables {

    public static final String STORAGE = "AZURE_STORAGE_CONNECTION_STRING";
    /** The name that Azure gives it. A setting may replace it, since the program may use another scheduler. */
    public static final String WORKFLOWS = "DURABLE_TASK_SCHEDULER_CONNECTION_STRING";
    public static final String WORKFLOW_TOKEN = "LAZULI_WORKFLOW_TOKEN";
    public static final String INSTANCE_ID = "LAZULI_INSTANCE_ID";
    public static final String ROLES_URL = "LAZULI_ROLES_URL";
    public static final String PACKAGE = "LAZULI_PACKAGE";
    public static final String PACKAGE_DIR = "LAZULI_PACKAGE_DIR";
    public static final String MEMORY_MIB = "LAZULI_MEMORY_MIB";
    /** Of web programs: the common name, then those of Spring Boot, Quarkus and Micronaut. */
    public static final List<String> PORTS = List.of("PORT", "SERVER_PORT", "QUARKUS_HTTP_PORT", "MICRONAUT_SERVER_PORT");
    public static final List<String> HOSTS = List.of("HOST", "SERVER_ADDRESS", "QUARKUS_HTTP_HOST", "MICRONAUT_SERVER_HOST");

    private static final String OWN_PREFIX = "LAZULI_";

    private ProgramVariables() {}

    /** Refuses settings that the environment of a program cannot have. */
    public static void check(RoleManifest role, Map<String, String> settings) throws InvalidPackageException {
        Set<String> names = new TreeSet<>(settings.keySet());
        names.addAll(role.requiredSettings());
        long bytes = 0;
        for (String name : names) {
            String value = settings.getOrDefault(name, "");
            String who = "setting '" + name + "' of role '" + role.name() + "'";
            if (isReserved(name, role) || (role.options().identity().managed() && IdentityVariables.isSet(name))) {
                throw new InvalidPackageException(Code.INVALID_SETTING,
                        who + " has a name that the cloud reserves in a program's environment; remove or rename it");
            }
            if (value.contains("\0")) {
                throw new InvalidPackageException(Code.INVALID_SETTING,
                        who + " contains the character NUL, which no environment variable can hold");
            }
            bytes += (name + value).getBytes(StandardCharsets.UTF_8).length;
        }
        if (bytes > PackageLimits.MAX_PROGRAM_SETTINGS_BYTES) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "the settings of role '" + role.name() + "' have " + bytes
                    + " bytes, more than the " + PackageLimits.MAX_PROGRAM_SETTINGS_BYTES + " that a program can get");
        }
    }

    private static boolean isReserved(String name, RoleManifest role) {
        return name.startsWith(OWN_PREFIX) || name.equals(STORAGE) || (role.kind() == RoleKind.WEB
                && !role.options().hasOwnImage() && (PORTS.contains(name) || HOSTS.contains(name)));
    }
}
