package io.lazuli.fabric.api;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.spec.conf.GatewayConf;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SecretRef;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What people have set instead of a package's values. The keys are paths as in {@code service.conf}: {@code web.instances},
 * {@code web.memory} (MiB), {@code web.routes} (separated by commas) and {@code web.settings.KEY}. A setting that refers to a
 * secret is {@code web.secrets.KEY}, with the value {@code name@version}. Those of the whole deployment have the role {@code *}.
 * Any other key of a role is {@code web.keys.KEY}. {@code *.basic-auth} refers to the secret that visitors must know.
 *
 * @param complete false for a deployment of an earlier release, which stored its values merged with those of the package
 */
public record Overrides(Map<String, String> values, boolean complete) {

    public static final String INSTANCES = "instances";
    public static final String MEMORY = "memory";
    public static final String ROUTES = "routes";
    public static final String SETTINGS = "settings.";
    public static final String SECRETS = "secrets.";
    public static final String KEYS = "keys.";
    /** It is set for all roles, as are the keys that lead its names to other databases. */
    public static final String DATABASES = "databases";
    public static final String ALL_ROLES = "*";
    public static final String PASSWORD = ConfigApi.BASIC_AUTH;
    /** In a {@link SecretRef} of a change. No stored version has it. */
    public static final int UNPINNED = 0;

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

    /** The map is by role, then by key. */
    public static Overrides ofSecrets(Map<String, Map<String, SecretRef>> secrets) {
        Map<String, String> values = new HashMap<>();
        secrets.forEach((role, own) -> own.forEach((name, secret) ->
                values.put(key(role, SECRETS + name), text(secret))));
        return new Overrides(values, true);
    }

    /** The map is by role, then by key. */
    public static Overrides ofKeys(Map<String, Map<String, String>> keys) {
        Map<String, String> values = new HashMap<>();
        keys.forEach((role, own) -> own.forEach((name, value) -> values.put(key(role, KEYS + name), value)));
        return new Overrides(values, true);
    }

    /** The key by which a setting is known, whether its value is plain or a secret. A header is known in lower case. */
    public static String slot(String key) {
        if (property(key).startsWith(KEYS + GatewayConf.RESPONSE_HEADERS)) {
            return key.toLowerCase(Locale.ROOT);
        }
        return property(key).startsWith(SECRETS) ? key(role(key), SETTINGS + property(key).substring(SECRETS.length())) : key;
    }

    public Set<String> slots() {
        return values.keySet().stream().map(Overrides::slot).collect(Collectors.toSet());
    }

    /** Tells whether there is a value for a key: its own, or for a setting also a secret or one of the whole deployment. */
    public Predicate<String> gives() {
        Set<String> slots = slots();
        return key -> slots.contains(slot(key)) || slots.contains(slot(key(ALL_ROLES, property(key))))
                || slots.contains(slot(key(role(key), KEYS + property(key))));
    }

    public static String key(String role, String property) {
        return role + "." + property;
    }

    /** These, with the newer ones in the place of those with the same {@link #slot}. */
    public Overrides and(Overrides newer) {
        Map<String, String> merged = new HashMap<>(values);
        Set<String> replaced = newer.slots();
        merged.keySet().removeIf(key -> replaced.contains(slot(key)));
        merged.putAll(newer.values);
        return new Overrides(merged, complete);
    }

    /** @param kept is given the role and the rest of the key */
    public Overrides filter(BiPredicate<String, String> kept) {
        Map<String, String> rest = new HashMap<>(values);
        rest.keySet().removeIf(key -> !kept.test(role(key), property(key)));
        return new Overrides(rest, complete);
    }

    public Overrides withoutCounts(Predicate<String> ofRole) {
        return filter((role, property) -> !(property.equals(INSTANCES) && ofRole.test(role)));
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
        return byRoleAndName(SETTINGS, text -> text);
    }

    public Map<String, Map<String, String>> keys() {
        return byRoleAndName(KEYS, text -> text);
    }

    public Map<String, Map<String, SecretRef>> secrets() {
        return byRoleAndName(SECRETS, Overrides::secretRef);
    }

    /** The secret that visitors must know. No role gets it. */
    public Optional<SecretRef> password() {
        return Optional.ofNullable(values.get(PASSWORD)).map(Overrides::secretRef);
    }

    public Overrides withPassword(Optional<SecretRef> secret) {
        Map<String, String> changed = new HashMap<>(values);
        changed.compute(PASSWORD, (key, former) -> secret.map(Overrides::text).orElse(null));
        return new Overrides(changed, complete);
    }

    private static SecretRef secretRef(String text) {
        return new SecretRef(text.substring(0, text.indexOf('@')), Integer.parseInt(text.substring(text.indexOf('@') + 1)));
    }

    private static String text(SecretRef secret) {
        return secret.name() + "@" + secret.version();
    }

    public Set<SecretRef> secretRefs() {
        return Stream.concat(secrets().values().stream().flatMap(own -> own.values().stream()), password().stream())
                .collect(Collectors.toSet());
    }

    /** The same settings, with other versions of their secrets. */
    public Overrides pinned(UnaryOperator<SecretRef> pin) {
        Map<String, Map<String, SecretRef>> secrets = secrets();
        secrets.values().forEach(own -> own.replaceAll((name, secret) -> pin.apply(secret)));
        return and(ofSecrets(secrets)).withPassword(password().map(pin));
    }

    private <T> Map<String, Map<String, T>> byRoleAndName(String prefix, Function<String, T> parse) {
        Map<String, Map<String, T>> found = new TreeMap<>();
        filter((role, property) -> property.startsWith(prefix)).values.forEach((key, value) -> found
                .computeIfAbsent(role(key), role -> new TreeMap<>())
                .put(property(key).substring(prefix.length()), parse.apply(value)));
        return found;
    }

    private <T> Map<String, T> byRole(String wanted, Function<String, T> parse) {
        Map<String, T> found = new TreeMap<>();
        filter((role, property) -> property.equals(wanted)).values
                .forEach((key, text) -> found.put(role(key), parse.apply(text)));
        return found;
    }

    private static String role(String key) {
        return key.substring(0, Math.max(0, key.indexOf('.')));
    }

    private static String property(String key) {
        return key.substring(key.indexOf('.') + 1);
    }
}
