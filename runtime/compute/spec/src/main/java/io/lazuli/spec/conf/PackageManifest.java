package io.lazuli.spec.conf;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a role package holds: its roles, in the order of their names. Immutable; made by {@link RolePackage#read}.
 *
 * @param name that the package gives its deployment; empty if it gives none
 * @param imageVolumes the paths that the images of its roles declare with {@code VOLUME}, by role
 * @param volumeNames the names in the {@code volumes} of its roles with images, also those that are off, by role
 */
public record PackageManifest(List<RoleManifest> roles, String name, Map<String, List<String>> imageVolumes,
        Map<String, List<String>> volumeNames) implements WireMessage {

    public PackageManifest {
        roles = List.copyOf(roles);
        imageVolumes = Map.copyOf(imageVolumes);
        volumeNames = Map.copyOf(volumeNames);
    }

    /** Of a package without images. */
    public PackageManifest(List<RoleManifest> roles, String name) {
        this(roles, name, Map.of(), Map.of());
    }

    PackageManifest withRoles(List<RoleManifest> others) {
        return new PackageManifest(others, name, imageVolumes, volumeNames);
    }

    public Optional<RoleManifest> role(String name) {
        return roles.stream().filter(role -> role.name().equals(name)).findFirst();
    }

    /**
     * The manifest as deployed: with these instance counts and settings instead of the package's, and checked to be
     * complete. To be called for every deployment, also with nothing to override.
     *
     * @param counts instances by role
     * @param settings role, then key, to value
     * @throws InvalidPackageException if a role is unknown, a count or setting out of range, or a required setting has no value
     */
    public PackageManifest deployedWith(Map<String, Integer> counts, Map<String, Map<String, String>> settings)
            throws InvalidPackageException {
        checkRoles(counts.keySet());
        checkRoles(settings.keySet());
        List<RoleManifest> deployed = new ArrayList<>();
        for (RoleManifest role : roles) {
            deployed.add(deployed(role, counts.getOrDefault(role.name(), role.instances()), settings.getOrDefault(role.name(), Map.of())));
        }
        return withRoles(deployed);
    }

    public void checkRoles(Set<String> names) throws InvalidPackageException {
        TreeSet<String> unknown = new TreeSet<>(names);
        roles.forEach(role -> unknown.remove(role.name()));
        if (!unknown.isEmpty()) {
            String name = unknown.first();
            boolean isKey = RoleKeys.SETTABLE.stream().anyMatch(key -> key.startsWith(name + "."));
            throw new InvalidPackageException(Code.UNKNOWN_ROLE, (isKey
                    ? "'" + name + "' is a key and no role; write the role before it, as in --key "
                            + (roles.size() == 1 ? roles.getFirst().name() : "ROLE") + "." + name
                            + ".NAME=VALUE; the package's roles are "
                    : "the package has no role '" + name + "'; its roles are ")
                    + roles.stream().map(RoleManifest::name).collect(Collectors.joining(", ")));
        }
    }

    private static RoleManifest deployed(RoleManifest role, int instances, Map<String, String> overrides) throws InvalidPackageException {
        checkInstances(role.name(), instances);
        Map<String, String> settings = new HashMap<>(role.settings());
        settings.putAll(overrides);
        RoleSettings.check(role.name(), settings, role.options().hasImage());
        if (role.options().hasImage()) {
            ImageVolumes.check(role);
        }
        if (role.isolation() == Isolation.PROCESS) {
            ProgramVariables.check(role, settings);
        }
        TreeSet<String> missing = new TreeSet<>(role.requiredSettings());
        missing.removeAll(settings.keySet());
        missing.removeAll(DatabaseVariables.names(role.options().databases(), settings.keySet()));
        if (!missing.isEmpty()) {
            throw new InvalidPackageException(Code.MISSING_SETTING, "role '" + role.name() + "' requires the setting '" + missing.first()
                    + "', which has no value; give it with --set " + role.name() + "." + missing.first() + "=VALUE");
        }
        return new RoleManifest(
                role.name(), role.kind(), role.roleClass(), instances, role.isolation(), role.memoryMib(), role.stopTimeoutMillis(),
                settings, role.requiredSettings(), role.options());
    }

    static void checkInstances(String role, long instances) throws InvalidPackageException {
        if (instances < 0 || instances > PackageLimits.MAX_INSTANCES_PER_ROLE) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "role '" + role + "' can have 0 to "
                    + PackageLimits.MAX_INSTANCES_PER_ROLE + " instances, not " + instances);
        }
    }
}
