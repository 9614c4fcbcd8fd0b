package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.Difference;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.conf.GatewayConf;
import io.lazuli.spec.conf.NetworkConf;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.conf.WorkflowConf;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.spec.role.WebOptions;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of roles by the keys of {@link Overrides}: which were set by hand, which outlive an update, which differ. Pure. */
final class RoleValues {

    /** Keys and values of a version's overrides together. The history holds them for each version, in one cluster message. */
    static final int MAX_OVERRIDES_BYTES = 64 << 10;

    private RoleValues() {}

    /** The manifest's roles with the memory and the routes of the overrides. */
    static List<RoleSpec> roles(PackageManifest manifest, Overrides overrides) {
        Map<String, Integer> memoryMib = overrides.memoryMib();
        Map<String, List<Route>> routes = overrides.routes();
        return manifest.roles().stream().map(role -> {
            RoleOptions options = role.options().withRoutes(routes.getOrDefault(role.name(), role.options().routes()));
            return new RoleSpec(
                    role.name(), role.kind(), role.roleClass(), role.isolation(),
                    memoryMib.getOrDefault(role.name(), role.memoryMib()), role.stopTimeoutMillis(), role.settings(),
                    role.instances(), memoryMib.containsKey(role.name()) ? options.withOwnHeap() : options);
        }).toList();
    }

    /** For a deployment of an earlier release: what differs from its package was set by hand. Its memory cannot have been. */
    static Overrides inferred(VersionSpec stored, PackageManifest manifest) {
        Map<String, String> packaged = settable(roles(manifest, Overrides.NONE)).values();
        Map<String, String> differing = new HashMap<>(settable(stored.roles()).values());
        differing.entrySet().removeAll(packaged.entrySet());
        return new Overrides(differing, true).filter((role, key) -> !key.equals(Overrides.MEMORY)).and(stored.overrides());
    }

    /**
     * The overrides of the next version. Those that fit no role of its package are dropped.
     *
     * @throws FabricException if the change drops one that does not exist, or they become too many
     */
    static Overrides carriedOver(Overrides earlier, PackageManifest manifest, Change change) {
        Set<String> known = earlier.slots();
        Set<String> unset = change.unset().stream().map(Overrides::slot).map(key -> meant(key, known))
                .flatMap(key -> withinBlock(key, known)).collect(Collectors.toSet());
        for (String key : new TreeSet<>(unset)) {
            if (!known.contains(key)) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                        "'" + key + "' was not set by hand; these were: " + new TreeSet<>(earlier.values().keySet()));
            }
        }
        Overrides next = withoutIdleBindings(earlier
                .filter((role, property) -> !change.reset() && !unset.contains(Overrides.slot(Overrides.key(role, property))))
                .filter((role, property) -> role.equals(Overrides.ALL_ROLES)
                        || manifest.role(role).filter(found -> applies(property, found.kind())).isPresent())
                .and(change.overrides()));
        long bytes = next.values().entrySet().stream()
                .mapToLong(value -> (value.getKey() + value.getValue()).getBytes(StandardCharsets.UTF_8).length).sum();
        if (bytes > MAX_OVERRIDES_BYTES) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                    "the values set by hand have " + bytes + " bytes together, more than " + MAX_OVERRIDES_BYTES);
        }
        return next;
    }

    /** {@code --database shop=shop} takes an earlier binding back, and leaves no key. */
    private static Overrides withoutIdleBindings(Overrides all) {
        return all.filter((role, property) -> !role.equals(Overrides.ALL_ROLES)
                || !property.equals(Overrides.KEYS + DatabaseRef.BINDING + all.values().get(Overrides.key(role, property))));
    }

    /** {@code --unset web.scale.max} arrives as the name of a setting. Unless there is one, it means the key. */
    private static String meant(String key, Set<String> known) {
        return known.contains(key) ? key
                : key.replaceFirst("^([^.*]+)\\.settings\\.(?=(scale|resources|volumes)(\\.|$))", "$1.keys.");
    }

    /** The name of a block, such as {@code web.keys.scale}, stands for all of its keys that are set. */
    private static Stream<String> withinBlock(String key, Set<String> known) {
        List<String> inner = key.matches("[^.]+\\.keys\\.((publish|volumes)\\.)?[^.]+")
                ? known.stream().filter(other -> (other + ".").startsWith(key + ".")).toList() : List.of();
        return inner.isEmpty() ? Stream.of(key) : inner.stream();
    }

    /** Only a count that is set with a role's scale rule, or after it, pauses that rule. */
    static Overrides yieldedToNewRules(Overrides next, Version current, PackageManifest manifest, Change change) {
        return next.withoutCounts(role -> !change.overrides().counts().containsKey(role)
                && manifest.role(role).filter(found -> found.options().sizing().scale().isSet()).isPresent()
                && current.role(role).filter(found -> found.scaleRule().isSet()).isEmpty());
    }

    /** A rollback keeps the counts. That holds too for a role whose rule the earlier version lacks. */
    static Overrides countsOfLostRules(Version current, PackageManifest manifest) {
        return Overrides.ofCounts(byRole(current.roles().stream()
                .filter(role -> role.scaleRule().isSet() && !current.overrides().counts().containsKey(role.name()))
                .filter(role -> manifest.role(role.name())
                        .filter(found -> found.kind() != RoleKind.JOB && !found.options().sizing().scale().isSet()).isPresent())
                .toList(), role -> Math.max(1, role.instances())));
    }

    /** A sentence for each rule that a count of the change pauses. */
    static List<String> pausedRules(String deployment, VersionSpec target, Change change) {
        return target.roles().stream()
                .filter(role -> role.scaleRule().isSet() && change.overrides().counts().containsKey(role.name()))
                .map(role -> "the count of role '" + role.name() + "' pauses its scale rule; 'lazuli scale " + deployment + " "
                        + role.name() + " --auto' resumes it").toList();
    }

    private static boolean applies(String property, RoleKind kind) {
        return switch (property) {
            case Overrides.ROUTES -> kind == RoleKind.WEB;
            case Overrides.INSTANCES -> kind != RoleKind.JOB;
            default -> true;
        };
    }

    static List<Difference> differences(VersionSpec from, VersionSpec to) {
        Map<String, String> before = described(from);
        Map<String, String> after = described(to);
        Predicate<String> byHand = to.overrides().gives();
        return Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
                .map(key -> new Difference(key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key)),
                        byHand.test(key)))
                .filter(difference -> difference.overridden() || !difference.before().equals(difference.after()))
                .toList();
    }

    static Overrides settable(List<RoleSpec> roles) {
        return Overrides.of(
                byRole(roles, RoleSpec::instances), byRole(roles, RoleSpec::settings),
                byRole(roles, role -> role.options().routes()), byRole(roles, RoleSpec::memoryMib));
    }

    private static <T> Map<String, T> byRole(List<RoleSpec> roles, Function<RoleSpec, T> value) {
        return roles.stream().collect(Collectors.toMap(RoleSpec::name, value));
    }

    private static Map<String, String> described(VersionSpec version) {
        Map<String, String> values = new HashMap<>(settable(version.roles()).values());
        values.putAll(Overrides.ofSecrets(byRole(version.roles(), RoleSpec::secrets)).values());
        values.put("package", version.packageDigest());
        for (DatabaseRef database : RoleSpec.databasesOf(version.roles())) {
            values.merge(Overrides.key(Overrides.ALL_ROLES, Overrides.DATABASES), database.knownAs(),
                    (some, next) -> some + ", " + next);
            if (database.isBound()) {
                values.put(Overrides.key(Overrides.ALL_ROLES, DatabaseRef.BINDING + database.alias()), database.name());
            }
        }
        for (RoleSpec role : version.roles()) {
            values.remove(Overrides.key(role.name(), Overrides.ROUTES), "");
            if (role.scaleRule().isSet() && !version.overrides().counts().containsKey(role.name())) {
                values.remove(Overrides.key(role.name(), Overrides.INSTANCES));
            }
            described(role).forEach((property, value) -> values.put(Overrides.key(role.name(), property), value));
        }
        return values;
    }

    /** Without what its package does not say. */
    private static Map<String, String> described(RoleSpec role) {
        RoleOptions options = role.options();
        Map<String, String> values = new HashMap<>();
        values.put("kind", role.kind().name().toLowerCase(Locale.ROOT));
        values.put("isolation", role.isolation().name().toLowerCase(Locale.ROOT));
        values.put("class", options.web().servesSite() ? "" : role.roleClass());
        values.put("command", options.web().runsWar() ? "" : String.join(" ", options.command()));
        values.put("health", options.healthPath());
        values.put(Overrides.MEMORY, role.memoryMib() + " MiB");
        values.put("stop-timeout", role.stopTimeoutMillis() + " ms");
        values.put("start-timeout", unlessZero(options.startTimeoutMillis(), " ms"));
        values.put("heartbeat", unlessZero(options.heartbeatTimeoutMillis(), " ms"));
        values.put("max-unavailable", unlessZero(options.maxUnavailable(), ""));
        values.put("before-update", unlessZero(options.beforeUpdate(), ""));
        values.put("concurrency", unlessZero(options.maxSteps(), ""));
        values.put(WorkflowConf.HOLD_ON_EXCEPTION, options.holdsOnException() ? "true" : "");
        values.putAll(described(options.web()));
        values.putAll(GatewayConf.values(options.web()));
        values.putAll(described(options.sizing()));
        values.putAll(described(options.identity()));
        values.putAll(described(options.network()));
        values.putAll(described(options.volumes()));
        values.putAll(described(options.image()));
        if (role.kind() == RoleKind.JOB) {
            JobOptions job = options.job();
            values.putAll(Map.of("schedule", job.schedule(), "time-zone", job.timeZone(),
                    "overlap", String.valueOf(job.overlap()),
                    "retries", unlessZero(job.retries(), ""), "timeout", unlessZero(job.timeoutMillis(), " ms")));
        }
        if (role.kind() == RoleKind.ENTITY) {
            EntityOptions entity = options.entity();
            values.putAll(Map.of("http", String.join(", ", entity.httpCommands()), "state", entity.stateCommand(),
                    "idle-timeout", entity.idleTimeoutMillis() + " ms", "max-live", String.valueOf(entity.maxLive()),
                    "writes", entity.pipelined() ? "pipelined" : ""));
        }
        QueueOptions queue = options.queue();
        if (!queue.equals(QueueOptions.NONE)) {
            values.putAll(Map.of("queue", queue.name(), "concurrency", String.valueOf(queue.concurrency()),
                    "max-attempts", String.valueOf(queue.maxAttempts()), "encoding", queue.base64() ? "base64" : "text",
                    "retry-delay", queue.retryDelayMillis() + " ms",
                    "visibility-timeout", queue.visibilityTimeoutMillis() + " ms", "blobs", queue.blobs()));
        }
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private static Map<String, String> described(Sizing sizing) {
        Map<String, String> values = new HashMap<>(Map.of("resources.memory", unlessZero(sizing.resources().memoryMib(), " MiB"),
                "resources.cpu", unlessZero(sizing.resources().cpuMillicores(), "m"),
                "rebalance", sizing.pinned() ? "false" : ""));
        ScaleRule rule = sizing.scale();
        if (rule.isSet()) {
            Map.of("min", String.valueOf(rule.min()), "max", String.valueOf(rule.max()), "queue", rule.queue(),
                    "messages-per-instance", unlessZero(rule.messagesPerInstance(), ""),
                    "requests-per-instance", unlessZero(rule.requestsPerInstance(), ""),
                    "work-per-instance", unlessZero(rule.workPerInstance(), ""), "cpu-percent", unlessZero(rule.cpuPercent(), ""),
                    "timetable", rule.timetable(), "time-zone", rule.timetable().isEmpty() ? "" : rule.timeZone(),
                    "shrink-after", rule.shrinkAfterMillis() + " ms").forEach((key, value) -> values.put("scale." + key, value));
        }
        return values;
    }

    private static Map<String, String> described(WebOptions web) {
        return Map.of("health-timeout", unlessZero(web.healthTimeoutMillis(), " ms"),
                "health-interval", unlessZero(web.healthIntervalMillis(), " ms"), "health-statuses", web.healthStatuses(),
                "affinity", web.cookieAffinity() ? "cookie" : web.runsWar() ? "none" : "",
                "request-target", web.rawTarget() ? "raw" : "", "war", web.war(),
                "sessions", web.storedSessions() ? "stored" : "",
                "site", web.site(), "fallback", web.fallback());
    }

    private static Map<String, String> described(IdentityOptions identity) {
        SignInRule rule = identity.signIn();
        return Map.of("identity", identity.managed() ? "on" : "",
                "sign-in", rule.isOn() ? rule.mode().name().toLowerCase(Locale.ROOT) : "",
                "sign-in-groups", String.join(", ", rule.groups()), "sign-in-exempt", String.join(", ", rule.exempt()),
                "sign-in-origins", String.join(", ", rule.origins()));
    }

    private static Map<String, String> described(NetworkOptions network) {
        Map<String, String> values = new HashMap<>(Map.of(NetworkConf.PRIVATE, network.isPrivate() ? "true" : "",
                NetworkConf.CLIENT_NETWORKS, String.join(", ", network.clientNetworks())));
        network.ports().forEach((name, number) -> values.put(NetworkConf.PORTS + "." + name, number.toString()));
        for (PublicPort port : network.published()) {
            String key = NetworkConf.PUBLISH + "." + port.name();
            values.put(key, String.valueOf(port.port()));
            values.put(key + "." + NetworkConf.TLS, port.tlsHost());
            values.put(key + "." + NetworkConf.PROXY_PROTOCOL, port.proxyProtocol() == 0 ? "" : "v" + port.proxyProtocol());
            values.put(key + "." + NetworkConf.CLIENT_NETWORKS, String.join(", ", port.clientNetworks()));
        }
        return values;
    }

    private static Map<String, String> described(VolumeOptions volumes) {
        Map<String, String> values = new HashMap<>(Map.of(
                VolumeConf.UPDATE, volumes.stopFirst() ? VolumeConf.STOP_FIRST : "", VolumeConf.VOLUMES_OF, volumes.ownerRole()));
        if (volumes.ownerRole().isEmpty()) {
            volumes.mounts().forEach(mount -> values.putAll(VolumeKeys.of(mount)));
        }
        return values;
    }

    private static Map<String, String> described(ImageOptions image) {
        ImageProcess process = image.process();
        ImageHealth health = image.health();
        Map<String, String> values = new HashMap<>(Map.of("image", image.reference(), "image.digest", image.digest(),
                "image.architectures", String.join(", ", new TreeSet<>(image.manifests().keySet())),
                "port", unlessZero(image.webPort(), ""), "any-port", image.anyPort() ? "true" : "",
                "aliases", String.join(", ", image.aliases()), "depends-on", String.join(", ", image.dependsOn()),
                "starts-after", String.join(", ", image.startsAfter()), "files.digest", image.filesDigest()));
        boolean cleared = process.replacesEntrypoint() && process.entrypoint().isEmpty();
        values.putAll(Map.of("entrypoint", cleared ? "[]" : String.join(" ", process.entrypoint()), "user", process.user(),
                "working-directory", process.workingDirectory(), "stop-signal", process.stopSignal(),
                "health-check", health.disabled() ? "off" : "", "health-check.command", String.join(" ", health.command()),
                "health-check.interval", unlessZero(health.intervalMillis(), " ms"),
                "health-check.timeout", unlessZero(health.timeoutMillis(), " ms"),
                "health-check.start-period", unlessZero(health.startPeriodMillis(), " ms"),
                "health-check.retries", unlessZero(health.retries(), "")));
        image.files().forEach((target, source) -> values.put("files." + target, source));
        return values;
    }

    private static String unlessZero(long number, String unit) {
        return number == 0 ? "" : number + unit;
    }
}
