package io.lazuli.spec.role;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One role of a deployment as it shall be.
 *
 * @param memoryMib heap of the role-host JVM, for isolation {@code service}
 * @param stopTimeoutMillis how long stopping an instance may take before it is ended
 * @param settings those of the package, overridden by those given when deploying
 * @param instances how many there shall be
 * @param secrets further settings by their keys, whose values are secrets
 */
public record RoleSpec(
        String name, RoleKind kind, String roleClass, Isolation isolation, int memoryMib, long stopTimeoutMillis,
        Map<String, String> settings, int instances, RoleOptions options, Map<String, SecretRef> secrets) {

    /** The role that has the deployment's name for itself. */
    public static final String MAIN_ROLE = "web";

    public RoleSpec {
        settings = Map.copyOf(settings);
        options = RoleOptions.orNone(options);
        // A node of an earlier version sends none.
        secrets = secrets == null ? Map.of() : Map.copyOf(secrets);
    }

    public RoleSpec(
            String name, RoleKind kind, String roleClass, Isolation isolation, int memoryMib, long stopTimeoutMillis,
            Map<String, String> settings, int instances, RoleOptions options) {
        this(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances, options, Map.of());
    }

    public RoleSpec(
            String name, RoleKind kind, String roleClass, Isolation isolation, int memoryMib, long stopTimeoutMillis,
            Map<String, String> settings, int instances) {
        this(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances, RoleOptions.NONE);
    }

    public ScaleRule scaleRule() {
        return options.sizing().scale();
    }

    /** The databases of a version, which all of its roles share. */
    public static List<DatabaseRef> databasesOf(List<RoleSpec> roles) {
        return roles.isEmpty() ? List.of() : roles.getFirst().options().databases();
    }

    /** Its policy for the catalog. It takes the pages that it lacks from the main role of its version. */
    public GatewayPolicy gatewayPolicy(List<RoleSpec> version, String packageDigest) {
        GatewayPolicy own = GatewayPolicy.of(options, packageDigest);
        return version.stream().filter(role -> options.servesHttp(kind) && role.name.equals(MAIN_ROLE)).findAny()
                .map(main -> own.orPagesOf(GatewayPolicy.of(main.options, packageDigest))).orElse(own);
    }

    /** Of its plain settings and of its secrets. */
    public Set<String> settingNames() {
        return Stream.concat(settings.keySet().stream(), secrets.keySet().stream()).collect(Collectors.toSet());
    }

    public RoleSpec withDatabases(List<DatabaseRef> databases) {
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances,
                options.withDatabases(databases), secrets);
    }

    /** Whether it has a key that only a project with its own network can honour. An image brings its own. */
    public boolean needsNetwork() {
        return !options.hasImage() && !options.network().equals(NetworkOptions.NONE);
    }

    /** The volumes that each of its instances has. A job has only the shared ones that it names itself. */
    public List<VolumeMount> ownVolumes() {
        return kind == RoleKind.JOB && !options.volumes().ownerRole().isEmpty() ? List.of() : options.volumes().mounts();
    }

    /** Its own mount of the volume with this name, if that is shared or not as asked. */
    public Optional<VolumeMount> ownVolume(String volume, boolean shared) {
        return ownVolumes().stream().filter(mount -> mount.name().equals(volume) && mount.shared() == shared).findAny();
    }

    /** Whether it mounts a shared volume, also as a job with the volumes of another role. */
    public boolean inGroup() {
        return options.volumes().inGroup();
    }

    /** Only a sandbox can give it such a volume. An image always has one. */
    public Optional<VolumeMount> volumeOutsidePackage() {
        return ownVolumes().stream().filter(mount -> !mount.isInPackage() && !options.hasImage()).findFirst();
    }

    public RoleSpec withNetwork(NetworkOptions network) {
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances,
                options.withNetwork(network), secrets);
    }

    public RoleSpec withOptions(RoleOptions others) {
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances, others, secrets);
    }

    public RoleSpec withInstances(int count) {
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, count, options, secrets);
    }

    /** With these secrets too. They take the place of settings with the same keys. */
    public RoleSpec withSecrets(Map<String, SecretRef> more) {
        Map<String, String> plain = new HashMap<>(settings);
        plain.keySet().removeAll(more.keySet());
        Map<String, SecretRef> all = new HashMap<>(secrets);
        all.putAll(more);
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, plain, instances, options, all);
    }

    /** Whether it has {@code restart = on-failure}. */
    public boolean mayFinish() {
        return options.image().process().mayFinish();
    }
}
