package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.deployment.AutoCounts;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.fabric.deployment.Scaling;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.host.site.PackagePages;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.conf.RoleFeature;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.conf.RoleLevels;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A role package that has passed every check which needs no cluster. @param digest lower-case hex SHA-256 */
record DeployablePackage(String digest, List<RoleSpec> roles, Overrides overrides) {

    /** Of one part of a host name (RFC 1035). */
    private static final int MAX_LABEL_CHARS = 63;
    /** Their values must fit into the environment of a process, and into one message to a role host. */
    private static final int MAX_SECRETS_PER_ROLE = 32;
    /** The options of all instances of a node travel in one message. */
    private static final int MAX_IMAGE_OPTIONS_BYTES = 20 << 10;

    /** Blocks (files). @throws FabricException with what is wrong with the package, the counts or the settings */
    static DeployablePackage read(String name, Path jar, Overrides overrides, FabricSettings settings) {
        try {
            RoleKeys.checkNew(overrides.keys(), Map.of());
            PackageManifest manifest = RolePackage.read(jar);
            DeployablePackage checked = of(name, FileDigest.of(jar),
                    overrides.keys().isEmpty() ? manifest : RolePackage.describe(jar).manifest(overrides.keys()),
                    overrides, settings);
            for (FileVolumes.Added volume : FileVolumes.added(List.of(), checked.roles())) {
                if (volume.isAmongPackageFiles()) {
                    volume.requireNoFile(PackagePages.kindAt(new ZipSource.Local(jar), volume.mount().path()));
                }
            }
            new PolicyAdmission(List.of(), checked.webRoles(name)).check(settings);
            return checked;
        } catch (InvalidPackageException | IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * @param manifest with the {@link Overrides#keys} applied
     * @throws FabricException with what is wrong with the other overrides
     */
    static DeployablePackage of(String name, String digest, PackageManifest manifest, Overrides overrides, FabricSettings settings) {
        try {
            manifest.checkRoles(overrides.memoryMib().keySet());
            List<RoleSpec> roles = roles(manifest, AppliedSettings.byRole(overrides, manifest));
            check(name, roles, settings);
            DeployablePackage checked =
                    new DeployablePackage(digest, AutoCounts.first(new VersionSpec(digest, roles, overrides)).roles(), overrides);
            checkRoutes(checked.webRoles(name), overrides.routes().keySet());
            return new DeployablePackage(
                    digest, TlsHosts.resolved(checked.roles(), checked.webRoles(name), settings.cloudDomain()), overrides);
        } catch (InvalidPackageException e) {
            throw unreadable(e);
        }
    }

    /** The manifest checks the key of a secret as that of any setting, and counts it as given. */
    private static List<RoleSpec> roles(PackageManifest manifest, Overrides overrides) throws InvalidPackageException {
        Map<String, Map<String, SecretRef>> secrets = overrides.secrets();
        Map<String, Map<String, String>> given = overrides.settings();
        secrets.forEach((role, own) ->
                own.keySet().forEach(key -> given.computeIfAbsent(role, any -> new HashMap<>()).put(key, "")));
        return RoleValues.roles(manifest.deployedWith(overrides.counts(), given), overrides).stream()
                .map(role -> role.withSecrets(secrets.getOrDefault(role.name(), Map.of()))).toList();
    }

    static FabricException unreadable(Throwable failure) {
        if (Failures.cause(failure) instanceof NoSuchFileException missing) {
            return new FabricException(FabricErrorCode.INVALID_PACKAGE, missing.getMessage(), missing);
        }
        return Failures.cause(failure) instanceof InvalidPackageException invalid
                ? new FabricException(code(invalid.code()), invalid.getMessage(), invalid)
                : new FabricException(FabricErrorCode.UNAVAILABLE, "the package could not be read: " + FabricAsking.rootMessage(failure), failure);
    }

    static <T> CompletionStage<T> explained(CompletionStage<T> reading) {
        return reading.exceptionallyCompose(failure -> CompletableFuture.failedStage(unreadable(failure)));
    }

    VersionSpec spec() {
        return new VersionSpec(digest, roles, overrides);
    }

    List<DatabaseRef> databases() {
        return RoleSpec.databasesOf(roles);
    }

    DeployablePackage withDatabases(List<DatabaseRef> pinned) {
        return new DeployablePackage(digest, roles.stream().map(role -> role.withDatabases(pinned)).toList(), overrides);
    }

    /** The roles that listen, with what they claim. That does not depend on their project. */
    List<WebRoleInfo> webRoles(String deployment) {
        return roles.stream().filter(role -> role.options().listens(role.kind()))
                .map(role -> new WebRoleInfo(deployment, role.name(), role.options().routes(), "", false, List.of(),
                        role.kind() == RoleKind.ENTITY, List.of())
                        .withPolicy(role.gatewayPolicy(roles, digest))
                        .withExposure(Exposure.of(Tenancy.DEFAULT, role.kind(), role.options()))).toList();
    }

    /** The lowest at which every node can run it. */
    int formatLevel() {
        return newestFeature().level();
    }

    /** What needs that level, for people. */
    String feature() {
        return newestFeature().atDeploy();
    }

    private RoleFeature newestFeature() {
        boolean ofTeams = !overrides.secrets().isEmpty() || overrides.settings().containsKey(Overrides.ALL_ROLES);
        RoleFeature ofFlags = overrides.password().isPresent() ? RoleFeature.PASSWORD : ofTeams ? RoleFeature.SECRETS
                : overrides.memoryMib().isEmpty() ? RoleFeature.FIRST : RoleFeature.UPDATES;
        return Stream.concat(Stream.of(ofFlags), RoleLevels.ofVersion(roles, overrides.keys()))
                .max(Comparator.comparingInt(RoleFeature::level)).orElseThrow();
    }

    static void checkRoutes(List<WebRoleInfo> roles, Set<String> routedRoles) {
        List<WebRoleInfo> webRoles = roles.stream().flatMap(WebRoleInfo::andEndpoints).toList();
        for (String routed : routedRoles) {
            if (webRoles.stream().noneMatch(role -> role.role().equals(routed) && !role.entities() && role.exposure().http())) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the package has no web role '" + routed + "' to route to");
            }
        }
        for (WebRoleInfo role : webRoles) {
            if (role.routes().size() > Route.MAX_PER_ROLE) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                        "role '" + role.role() + "' can have at most " + Route.MAX_PER_ROLE + " routes, not " + role.routes().size());
            }
            if (role.exposure().options().isPrivate() && !role.entities() && !role.routes().isEmpty()) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "role '" + role.role() + "' is private, so it cannot"
                        + " have the route " + role.routes().getFirst() + "; take its routes away, or set private = false");
            }
            if (role.exposure().isRouted() && role.label().length() > MAX_LABEL_CHARS) {
                throw new FabricException(FabricErrorCode.INVALID_NAME, "'" + role.label() + "' has more than the " + MAX_LABEL_CHARS
                        + " characters that a part of a host name may have; choose a shorter --name");
            }
        }
    }

    private static void check(String name, List<RoleSpec> roles, FabricSettings settings) {
        Map<String, Integer> counts = roles.stream().collect(Collectors.toMap(RoleSpec::name, RoleSpec::instances));
        Scaling.check(name, roles, counts, settings.maxInstancesPerRole()).ifPresent(DeployablePackage::refuse);
        for (RoleSpec role : roles) {
            if (role.scaleRule().max() > settings.maxInstancesPerRole()) {
                throw new FabricException(FabricErrorCode.INVALID_COUNT, "role '" + role.name() + "' can have 0 to "
                        + settings.maxInstancesPerRole() + " instances, so scale.max cannot be " + role.scaleRule().max());
            }
            Set<String> secret = new HashSet<>(role.secrets().keySet());
            secret.addAll(DatabaseVariables.secretNames(role.options().databases(), role.settingNames()));
            ImageOptions image = role.options().image();
            List<String> words = Stream.of(image.process().entrypoint(), role.options().command(), image.health().command())
                    .flatMap(List::stream).toList();
            ProgramCommand.referenceTo(words, secret).filter(key -> !image.container().embedsSecrets()).ifPresent(key -> {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the command of role '" + role.name() + "' has $(" + key
                        + "), so all users of the machine could read that secret; let the program read its environment instead");
            });
            if (Stream.of(words, image.files().keySet(), image.files().values(), image.aliases(), image.dependencies(),
                            image.container().tmpfs().keySet(), image.container().tmpfs().values())
                    .flatMap(Collection::stream).mapToLong(DeployablePackage::bytes).sum() > MAX_IMAGE_OPTIONS_BYTES) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the commands, paths and names of role '" + role.name()
                        + "' have more than " + MAX_IMAGE_OPTIONS_BYTES + " bytes together; mount a long script with 'files'");
            }
            if (role.secrets().size() > MAX_SECRETS_PER_ROLE) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "role '" + role.name() + "' can use at most "
                        + MAX_SECRETS_PER_ROLE + " secrets, not " + role.secrets().size());
            }
            long bytes = role.settings().entrySet().stream().mapToLong(setting -> bytes(setting.getKey()) + bytes(setting.getValue())).sum();
            if (bytes > settings.maxSettingsBytesPerRole()) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the settings of role '" + role.name() + "' have " + bytes
                        + " bytes together, more than " + settings.maxSettingsBytesPerRole()
                        + "; make long values secrets, or raise lazuli.fabric.max-settings-per-role");
            }
        }
    }

    private static void refuse(Refused refused) {
        throw new FabricException(refused.code(), refused.message());
    }

    private static FabricErrorCode code(InvalidPackageException.Code code) {
        return switch (code) {
            case TOO_LARGE -> FabricErrorCode.PACKAGE_TOO_LARGE;
            case NOT_A_JAR, UNSAFE_ENTRY, NO_SERVICE_CONF, INVALID_SERVICE_CONF, NO_ROLES, ROLE_NAME_CLASH, UNKNOWN_ROLE, UNKNOWN_CLASS,
                    UNUSABLE_CLASS, WRONG_KIND, OUT_OF_RANGE, INVALID_SETTING, MISSING_SETTING -> FabricErrorCode.INVALID_PACKAGE;
        };
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
