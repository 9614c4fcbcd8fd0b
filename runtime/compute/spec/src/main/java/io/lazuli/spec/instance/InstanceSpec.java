package io.lazuli.spec.instance;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.HashMap;
import java.util.Map;

/**
 * All that a node needs to run one instance.
 *
 * @param generation changes whenever the instance must be replaced by a new one (a new package, a requested restart)
 * @param packageDigest lower-case hex SHA-256 of the package
 * @param stopTimeoutMillis how long stopping may take before the instance is ended
 * @param memoryMib heap of the role-host JVM that instances with isolation {@code service} share
 * @param roleGeneration the same for all instances of a role that have the same code and settings; 0 until an update
 * @param secrets further settings by their keys, whose values are secrets
 * @param tenure changes when the deployment's name is freed for another owner, and then grows; 0 if it never was
 * @param roleSecret whether its deployment has a sign-in or a password, which its calls must pass
 */
public record InstanceSpec(
        InstanceKey key, long generation, String packageDigest, RoleKind kind, String roleClass, Isolation isolation,
        Map<String, String> settings, long stopTimeoutMillis, int memoryMib, RoleOptions options, long roleGeneration,
        Tenancy tenancy, Map<String, SecretRef> secrets, long tenure, long deploymentCreatedAtMillis, boolean roleSecret,
        VolumeVersion volumeVersion) implements WireMessage {

    public InstanceSpec {
        settings = Map.copyOf(settings);
        options = RoleOptions.orNone(options);
        tenancy = Tenancy.orDefault(tenancy);
        secrets = secrets == null ? Map.of() : Map.copyOf(secrets);
        volumeVersion = volumeVersion == null ? VolumeVersion.NONE : volumeVersion;
    }

    public InstanceSpec(
            InstanceKey key, long generation, String packageDigest, RoleKind kind, String roleClass, Isolation isolation,
            Map<String, String> settings, long stopTimeoutMillis, int memoryMib, RoleOptions options, long roleGeneration) {
        this(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis, memoryMib, options,
                roleGeneration, Tenancy.DEFAULT, Map.of(), 0, 0, false, VolumeVersion.NONE);
    }

    public InstanceSpec(
            InstanceKey key, long generation, String packageDigest, RoleKind kind, String roleClass, Isolation isolation,
            Map<String, String> settings, long stopTimeoutMillis, int memoryMib) {
        this(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis, memoryMib, RoleOptions.NONE);
    }

    public InstanceSpec(
            InstanceKey key, long generation, String packageDigest, RoleKind kind, String roleClass, Isolation isolation,
            Map<String, String> settings, long stopTimeoutMillis, int memoryMib, RoleOptions options) {
        this(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis, memoryMib, options, 0);
    }

    /** The same code, run once. */
    public InstanceSpec asJob() {
        return new InstanceSpec(
                key, generation, packageDigest, RoleKind.JOB, roleClass, isolation, settings, stopTimeoutMillis, memoryMib,
                options.withNetwork(NetworkOptions.NONE), 0, tenancy, secrets, tenure, deploymentCreatedAtMillis, roleSecret,
                volumeVersion);
    }

    public InstanceSpec withTenancy(Tenancy other) {
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis, memoryMib,
                options, roleGeneration, other, secrets, tenure, deploymentCreatedAtMillis, roleSecret,
                volumeVersion);
    }

    public InstanceSpec withSecrets(Map<String, SecretRef> others) {
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis, memoryMib,
                options, roleGeneration, tenancy, others, tenure, deploymentCreatedAtMillis, roleSecret,
                volumeVersion);
    }

    /** With one more setting, unless it has a setting or a secret of that name. */
    public InstanceSpec withDefault(String name, String value) {
        if (settings.containsKey(name) || secrets.containsKey(name)) {
            return this;
        }
        Map<String, String> all = new HashMap<>(settings);
        all.put(name, value);
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, all, stopTimeoutMillis, memoryMib,
                options, roleGeneration, tenancy, secrets, tenure, deploymentCreatedAtMillis, roleSecret, volumeVersion);
    }

    public InstanceSpec withTenure(long other) {
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis,
                memoryMib, options, roleGeneration, tenancy, secrets, other, deploymentCreatedAtMillis, roleSecret,
                volumeVersion);
    }

    public InstanceSpec ofDeployment(long createdAtMillis, boolean hasSignIn) {
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis,
                memoryMib, options, roleGeneration, tenancy, secrets, tenure, createdAtMillis, hasSignIn, volumeVersion);
    }

    public InstanceSpec withVolumeVersion(VolumeVersion other) {
        return new InstanceSpec(key, generation, packageDigest, kind, roleClass, isolation, settings, stopTimeoutMillis,
                memoryMib, options, roleGeneration, tenancy, secrets, tenure, deploymentCreatedAtMillis, roleSecret, other);
    }

    /** An image has a sandbox in any project. */
    public boolean needsSandbox() {
        return tenancy.sandbox() || needsNetwork();
    }

    /** An image has its own network in any project. */
    public boolean needsNetwork() {
        return tenancy.network() || options.hasImage();
    }

    public boolean hasVolumes() {
        return options.volumes().hasMounts();
    }

    /** The instance whose volumes it uses. For an instance that is itself. */
    public InstanceKey volumeOwner() {
        VolumeOptions volumes = options.volumes();
        return volumes.ownerRole().isEmpty() ? key : new InstanceKey(key.deployment(), volumes.ownerRole(), volumes.ownerIndex());
    }

    /** The instance or group that has the record of this volume. */
    public InstanceKey ownerOf(VolumeMount mount) {
        return mount.shared() ? InstanceKey.ofGroup(key.deployment()) : volumeOwner();
    }

    /** Whether it mounts a shared volume. */
    public boolean inGroup() {
        return options.volumes().inGroup();
    }

    /** The instance or group whose volumes lie on one node, and get their snapshots together. */
    public InstanceKey volumeUnit() {
        return inGroup() ? InstanceKey.ofGroup(key.deployment()) : volumeOwner();
    }

    public SignInRule signIn() {
        return options.identity().signIn().ofDeployment(deploymentCreatedAtMillis);
    }

    /** Whether it has {@code restart = on-failure}. */
    public boolean mayFinish() {
        return options.image().process().mayFinish();
    }

    public boolean servesHttp() {
        return options.servesHttp(kind);
    }

    public boolean listens() {
        return options.listens(kind);
    }

    public boolean overlaps() {
        return options.overlaps(kind);
    }

    public boolean feedsActorFromQueue() {
        return kind == RoleKind.ACTOR && !options.queue().name().isEmpty();
    }

    public CopyId copy() {
        return new CopyId(key, generation);
    }
}
