package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Name;
import io.lazuli.api.Permission;
import io.lazuli.api.RequestReader;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.spec.conf.GatewayConf;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SecretRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from the texts of a query what an update shall change, and how. Wrong input is {@link ApiException} 400. */
final class ChangeParameters {

    private static final int MAX_OVERRIDES = 1_000;
    private static final Pattern KEY = Pattern.compile("([^.=]+)\\.([^=]+)=(.*)", Pattern.DOTALL);
    private static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    private static final String PASSWORD_KEY = ConfigApi.BASIC_AUTH + "=";
    private static final long MIB = 1 << 20;

    private ChangeParameters() {}

    static UpdateService.Change read(UpdateApi.Change change) {
        return read(change, ConfigApi.Settings.NONE);
    }

    /** The body's settings go before those of the query. */
    static UpdateService.Change read(UpdateApi.Change change, ConfigApi.Settings body) {
        String requestId = Objects.requireNonNullElseGet(change.requestId(), () -> UUID.randomUUID().toString());
        if (!REQUEST_ID.matcher(requestId).matches()) {
            throw ApiException.invalid("'requestId' must have 1 to 64 characters: A-Z, a-z, 0-9, '_' and '-'");
        }
        Overrides overrides = Overrides.of(
                counts(change.counts()), settings(change.settings()), routes(change.routes()), memoryMib(change.memory()))
                .and(Overrides.of(Map.of(), settings(body.settings()), Map.of(), Map.of()))
                .and(Overrides.ofSecrets(secrets(body.secrets()))).and(Overrides.ofKeys(keys(body.keys())))
                .withPassword(password(body.keys()));
        UpdatePolicy policy = new UpdatePolicy(
                change.pauseAfter(), millis(change.minReadySeconds(), UpdatePolicy.DEFAULT.minReadyMillis()),
                millis(change.healthTimeoutSeconds(), UpdatePolicy.DEFAULT.healthTimeoutMillis()));
        return new UpdateService.Change(requestId, overrides, Set.copyOf(bounded(change.unset())), change.reset(), policy);
    }

    private static long millis(Integer seconds, long fallbackMillis) {
        return seconds == null ? fallbackMillis : 1_000L * seconds;
    }

    /** @param texts {@code role=n} */
    static Map<String, Integer> counts(List<String> texts) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (String text : bounded(texts)) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw ApiException.invalid("'count=" + text + "' should be count=role=number");
            }
            String role = Name.ROLE.checked(text.substring(0, equals));
            counts.put(role,
                    (int) RequestReader.number("count of role " + role, text.substring(equals + 1), 0, Integer.MAX_VALUE));
        }
        return counts;
    }

    /** @param texts {@code role.key=value} */
    static Map<String, Map<String, String>> settings(List<String> texts) {
        Map<String, Map<String, String>> settings = new LinkedHashMap<>();
        for (String text : bounded(texts)) {
            int dot = text.indexOf('.');
            int equals = text.indexOf('=');
            if (dot < 1 || equals < dot + 2) {
                throw ApiException.invalid("'set=" + text + "' should be set=role.key=value");
            }
            String role = text.substring(0, dot);
            settings.computeIfAbsent(role.equals(Overrides.ALL_ROLES) ? role : Name.ROLE.checked(role),
                    any -> new LinkedHashMap<>()).put(text.substring(dot + 1, equals), text.substring(equals + 1));
        }
        return settings;
    }

    /** @param texts {@code role.key=value} */
    private static Map<String, Map<String, String>> keys(List<String> texts) {
        Map<String, Map<String, String>> keys = new HashMap<>();
        for (String text : bounded(texts)) {
            if (text.startsWith(PASSWORD_KEY)) {
                continue;
            }
            Matcher key = KEY.matcher(text);
            if (!key.matches()) {
                throw ApiException.invalid("a key is set as role.key=value, as in web.health=/up, not as '" + text + "'");
            }
            String name = key.group(2).strip();
            String value = unquoted(name, key.group(3).strip());
            RoleQuantities.doubt(name, value).ifPresent(doubt -> {
                throw ApiException.invalid(name + ": " + doubt);
            });
            String role = key.group(1).strip();
            boolean ofAll = role.equals(Overrides.ALL_ROLES)
                    && (name.equals(Overrides.DATABASES) || name.startsWith(DatabaseRef.BINDING)
                            || VolumeConf.OF_VOLUME.matcher(name).matches());
            keys.computeIfAbsent(ofAll ? role : Name.ROLE.checked(role), any -> new HashMap<>()).put(name, value);
        }
        return keys;
    }

    /** It travels as a key, because a node of an earlier release refuses that, but would ignore a new field. */
    static Optional<SecretRef> password(List<String> keys) {
        return bounded(keys).stream().filter(text -> text.startsWith(PASSWORD_KEY)).reduce((earlier, later) -> later)
                .map(text -> new SecretRef(SecretApi.checkedName(text.substring(PASSWORD_KEY.length())), Overrides.UNPINNED));
    }

    /** People copy values from a {@code service.conf}. The values of one header have quotes of their own. */
    private static String unquoted(String key, String value) {
        if (key.equalsIgnoreCase(GatewayConf.RESPONSE_HEADERS + ".Clear-Site-Data") && !value.equals("\"\"")) {
            return value;
        }
        return value.matches("\"[^\"]*\"") ? value.substring(1, value.length() - 1) : value;
    }

    /** @param texts {@code role.key=name} */
    private static Map<String, Map<String, SecretRef>> secrets(List<String> texts) {
        Map<String, Map<String, SecretRef>> secrets = new HashMap<>();
        settings(texts).forEach((role, own) -> own.forEach((key, name) -> secrets.computeIfAbsent(role, any -> new HashMap<>())
                .put(key, new SecretRef(SecretApi.checkedName(name), Overrides.UNPINNED))));
        return secrets;
    }

    /** A grant on one deployment does not open all secrets of its project. Those that the deployment has stay with it. */
    static void requireRightToSecrets(Call call) {
        call.admittedIn().filter(project -> !call.caller().mayInProject(Permission.OPERATE, project)).ifPresent(project -> {
            throw new ApiException(403, "Forbidden", "naming a secret needs the role operator on project/" + project);
        });
    }

    /** @param texts {@code role=host/prefix}, or {@code role=} for none */
    static Map<String, List<Route>> routes(List<String> texts) {
        Map<String, List<Route>> routes = new LinkedHashMap<>();
        for (String text : bounded(texts)) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw ApiException.invalid("'route=" + text + "' should be route=role=host/prefix");
            }
            List<Route> own = routes.computeIfAbsent(Name.ROLE.checked(text.substring(0, equals)), role -> new ArrayList<>());
            try {
                if (equals + 1 < text.length()) {
                    own.add(Route.parse(text.substring(equals + 1)));
                }
            } catch (IllegalArgumentException e) {
                throw ApiException.invalid(e.getMessage());
            }
        }
        return routes;
    }

    /** @param texts {@code role=size} */
    static Map<String, Integer> memoryMib(List<String> texts) {
        Map<String, Integer> byRole = new HashMap<>();
        for (String text : bounded(texts)) {
            int equals = text.indexOf('=');
            long mib = equals < 1 ? 0 : bytes(text.substring(equals + 1)) / MIB;
            if (mib < PackageLimits.MIN_MEMORY_MIB || mib > PackageLimits.MAX_MEMORY_MIB) {
                throw ApiException.invalid("the memory of a role is a size from " + PackageLimits.MIN_MEMORY_MIB + "M to "
                        + PackageLimits.MAX_MEMORY_MIB / 1_024 + "G, such as web=512M, not '" + text + "'");
            }
            byRole.put(Name.ROLE.checked(text.substring(0, equals)), (int) mib);
        }
        return byRole;
    }

    private static long bytes(String size) {
        try {
            return Sizes.ofMemory(size, PackageLimits.MAX_MEMORY_MIB * MIB).orElse(0);
        } catch (AmbiguousTextException e) {
            throw ApiException.invalid("the memory of a role: " + e.getMessage());
        }
    }

    static List<String> bounded(List<String> texts) {
        if (texts.size() > MAX_OVERRIDES) {
            throw ApiException.invalid("at most " + MAX_OVERRIDES + " counts and settings can be given");
        }
        if (texts.stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("a list of settings has null in it");
        }
        return texts;
    }
}
