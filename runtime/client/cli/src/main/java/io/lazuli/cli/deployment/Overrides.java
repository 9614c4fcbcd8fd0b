package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The values that a command sets instead of a package's, and those that it takes back. Each begins with its role.
 *
 * @param reset whether all other keys return to the package's values
 */
record Overrides(List<String> counts, List<String> settings, List<String> secrets, List<String> routes, List<String> memory,
        List<String> keys, List<String> unset, boolean reset) {

    static final String ALL_ROLES = "*";

    /** None yet; the lists can be added to. */
    Overrides(boolean reset) {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(), reset);
    }

    /**
     * Sends the settings in a body. Without settings, and to a node of an earlier release, all goes by the query.
     *
     * @param inBody gets a change without settings
     */
    <R> R send(Console console, BiFunction<Change, ConfigApi.Settings, R> inBody, Function<Change, R> inQuery) {
        return send(console, false, inBody, inQuery);
    }

    /** @param preferBody whether that form is tried also without settings */
    <R> R send(
            Console console, boolean preferBody, BiFunction<Change, ConfigApi.Settings, R> inBody, Function<Change, R> inQuery) {
        boolean hasBody = preferBody || !settings.isEmpty() || !secrets.isEmpty() || !keys.isEmpty();
        Optional<R> answer = hasBody ? Lookup.ifSupported(() -> inBody.apply(changeWith(List.of()), body())) : Optional.empty();
        return answer.orElseGet(() -> inQuery.apply(inQuery(console)));
    }

    ConfigApi.Settings body() {
        return new ConfigApi.Settings(settings, secrets, keys);
    }

    /** For a node that takes no settings in a body. */
    Change inQuery(Console console) {
        if (!keys.isEmpty()) {
            throw KeyOptions.unsupported();
        }
        if (!secrets.isEmpty() || settings.stream().anyMatch(setting -> setting.startsWith(ALL_ROLES))) {
            throw new CliException("the cloud's version of Lazuli knows neither secrets nor settings for a whole deployment; "
                    + "write ROLE.KEY=VALUE, or upgrade it first");
        }
        if (!settings.isEmpty()) {
            console.note("lazuli: warning: the cloud's version of Lazuli takes settings only in the URL, which a proxy may log");
        }
        return changeWith(settings);
    }

    Change changeWith(List<String> settingsOfQuery) {
        return new Change(null, counts, settingsOfQuery, routes, memory, null, null, null, unset, reset ? true : null);
    }
}
