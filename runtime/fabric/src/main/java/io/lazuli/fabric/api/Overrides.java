package io.lazuli.fabric.api;

import io.lazuli.host.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What people have set instead of a package's values. The keys are paths as in {@code service.conf}: {@code web.instances},
 * {@code web.memory} (MiB), {@code web.routes} (separated by commas) and {@code web.settings.KEY}.
 *
 * @param complete false for a deployment of an earlier release, which stored its values merged with those of the package
 */
public record Overrides(Map<String, String> values, boolean complete) {

    public static final String INSTANCES = "instances";
    public static final String MEMORY = "memory";
    public static final String ROUTES = "routes";
    public static final String SETTINGS = "settings.";

    public static final Overrides NONE = new Overrides(Map.of(), true);
    public static final Overrides UNKNOWN = new Overrides(Map.of(), false);

    public Overrides {
        values = Map.copyOf(values);
    }

    /** All maps are by role. */
    public static Overrides of(
            Map<String, Integer> counts, Map<String, Map<String, String>> settings, Map<String, List<Route>> routes,
            Map<String, Integer> memoryMib) {
        Map<String, String> values = new HashMap<>();
        counts.forEach((role, count) -> values.put(key(role, INSTANCES), count.toString()));
        memoryMib.forEach((role, mib) -> values.put(key(role, MEMORY), mib.toString()));
        routes.forEach((role, own) ->
                values.put(key(role, ROUTES), own.stream().map(Route::toString).collect(Collectors.joining(","))));
        settings.forEach((role, own) -> own.forEach((name, value) -> values.put(key(role, SETTINGS + name), value)));
        return new Overrides(values, true);
    }

    public static Overrides ofCounts(Map<String, Integer> counts) {
        return of(counts, Map.of(), Map.of(), Map.of());
    }

    public static String key(String role, String property) {
        return role + "." + property;
    }

    /** These, with the newer ones in the place of those with the same keys. */
    public Overrides and(Overrides newer) {
        Map<String, String> merged = new HashMap<>(values);
        merged.putAll(newer.values);
        return new Overrides(merged, complete);
    }

    /** @param kept is given the role and the rest of the key */
    public Overrides filter(BiPredicate<String, String> kept) {
        Map<String, String> rest = new HashMap<>(values);
        rest.keySet().removeIf(key -> !kept.test(role(key), property(key)));
        return new Overrides(rest, complete);
    }

    public Map<String, Integer> counts() {
        return byRole(INSTANCES, Integer::valueOf);
    }

    public Map<String, Integer> memoryMib() {
        return byRole(MEMORY, Integer::valueOf);
    }

    public Map<String, List<Route>> routes() {
        return byRole(ROUTES, text -> text.isEmpty() ? List.of() : Stream.of(text.split(",")).map(Route::parse).toList());
    }

    public Map<String, Map<String, String>> settings() {
        Map<String, Map<String, String>> settings = new TreeMap<>();
        filter((role, property) -> property.startsWith(SETTINGS)).values.forEach((key, value) -> settings
                .computeIfAbsent(role(key), role -> new TreeMap<>()).put(property(key).substring(SETTINGS.length()), value));
        return settings;
    }

    private <T> Map<String, T> byRole(String wanted, Function<String, T> parse) {
        Map<String, T> found = new TreeMap<>();
        filter((role, property) -> property.equals(wanted)).values
                .forEach((key, text) -> found.put(role(key), parse.apply(text)));
        return found;
    }

    private static String role(String key) {
        return key.substring(0, key.indexOf('.'));
    }

    private static String property(String key) {
        return key.substring(key.indexOf('.') + 1);
    }
}
