package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.Difference;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleComparison;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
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
            RoleOptions options = role.options().withRoutes(routes.getOrDefault(role.name(), role.options().routes()))
                    .withEndpointRoutes(name -> routes.getOrDefault(name, role.options().network().routesOf(name)));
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
     * The overrides of the next version. Those that fit no role of its package are dropped. The password outlasts a reset.
     *
     * @throws FabricException if the change drops one that does not exist, or they become too many
     */
    static Overrides carriedOver(Overrides earlier, PackageManifest manifest, Change change) {
        Set<String> known = earlier.slots();
        Set<String> unset = change.unset().stream().filter(key -> !key.equals(Overrides.PASSWORD)).map(Overrides::slot)
                .map(key -> meant(key, known)).flatMap(key -> withinBlock(key, known)).collect(Collectors.toSet());
        for (String key : new TreeSet<>(unset)) {
            if (!known.contains(key)) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                        "'" + key + "' was not set by hand; these were: " + new TreeSet<>(earlier.values().keySet()));
            }
        }
        Overrides next = withoutIdleBindings(earlier
                .filter((role, property) -> !change.reset() && !unset.contains(Overrides.slot(Overrides.key(role, property))))
                .filter((role, property) -> role.equals(Overrides.ALL_ROLES)
                        || (property.equals(Overrides.ROUTES) && hasEndpoint(manifest, role))
                        || manifest.role(role).filter(found -> applies(property, found.kind())).isPresent())
                .withPassword(earlier.password().filter(secret -> !change.unset().contains(Overrides.PASSWORD)))
                .and(change.overrides()));
        long bytes = next.values().entrySet().stream()
                .mapToLong(value -> (value.getKey() + value.getValue()).getBytes(StandardCharsets.UTF_8).length).sum();
        if (bytes > MAX_OVERRIDES_BYTES) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                    "the values set by hand have " + bytes + " bytes together, more than " + MAX_OVERRIDES_BYTES);
        }
        return next;
    }

    private static boolean hasEndpoint(PackageManifest manifest, String name) {
        return manifest.roles().stream().anyMatch(role -> role.options().network().endpoints().containsKey(name));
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
        Map<String, String> values = new HashMap<>(Overrides.ofSecrets(byRole(version.roles(), RoleSpec::secrets))
                .withPassword(version.overrides().password()).values());
        values.put("package", version.packageDigest());
        for (DatabaseRef database : RoleSpec.databasesOf(version.roles())) {
            values.merge(Overrides.key(Overrides.ALL_ROLES, Overrides.DATABASES), database.knownAs(),
                    (some, next) -> some + ", " + next);
            if (database.isBound()) {
                values.put(Overrides.key(Overrides.ALL_ROLES, DatabaseRef.BINDING + database.alias()), database.name());
            }
        }
        for (RoleSpec role : version.roles()) {
            RoleComparison.values(role).forEach((property, value) -> values.put(Overrides.key(role.name(), property), value));
            values.putAll(Overrides.of(Map.of(), Map.of(), role.options().network().endpointRoutes(), Map.of()).values());
            if (role.scaleRule().isSet() && !version.overrides().counts().containsKey(role.name())) {
                values.remove(Overrides.key(role.name(), Overrides.INSTANCES));
            }
        }
        return values;
    }
}
