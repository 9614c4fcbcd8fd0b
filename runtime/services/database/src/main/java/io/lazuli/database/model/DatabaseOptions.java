package io.lazuli.database.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What people have chosen for a database beyond its name. This is a stored form. Below its format level it is {@link #NONE}.
 *
 * @param locale as {@link DatabaseLocale#parse} gives it. It never changes
 * @param logins sorted by name
 * @param scratch whether the owner can create more databases in these servers
 * @param settings by the keys of {@link ServerSetting}, in their normal form
 * @param restarts how often a restart was asked for
 * @param takenBack which settings were last taken back and why, as a sentence. The next change of the settings empties it
 * @param extensions those that the database was last seen to have, sorted. A hidden database may create them all
 * @param allowedExtensions the cloud's list, sorted
 */
public record DatabaseOptions(String locale, List<ExtraLogin> logins, boolean scratch, Map<String, String> settings,
        long restarts, String takenBack, List<String> extensions, List<String> allowedExtensions) {

    public static final List<String> DEFAULT_EXTENSIONS = List.of("pg_stat_statements", "vector");
    public static final DatabaseOptions NONE =
            new DatabaseOptions(DatabaseLocale.C, List.of(), false, Map.of(), 0, "", List.of(), DEFAULT_EXTENSIONS);

    public DatabaseOptions {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    public Optional<ExtraLogin> login(String name) {
        return logins.stream().filter(login -> login.name().equals(name)).findAny();
    }

    /** What a copy or a restore of the database begins with. It has no password, so it can be written anywhere. */
    public DatabaseOptions inheritable() {
        return new DatabaseOptions(locale, logins.stream().map(login -> login.withVerifiers(List.of())).toList(), scratch,
                settings, 0, "", extensions, DEFAULT_EXTENSIONS);
    }

    public DatabaseOptions withLocale(String next) {
        return new DatabaseOptions(next, logins, scratch, settings, restarts, takenBack, extensions, allowedExtensions);
    }

    public DatabaseOptions withLogins(List<ExtraLogin> next) {
        return new DatabaseOptions(locale, next.stream().sorted(Comparator.comparing(ExtraLogin::name)).toList(), scratch,
                settings, restarts, takenBack, extensions, allowedExtensions);
    }

    public DatabaseOptions withScratch(boolean next) {
        return new DatabaseOptions(locale, logins, next, settings, restarts, takenBack, extensions, allowedExtensions);
    }

    public DatabaseOptions withSettings(Map<String, String> next, String nextTakenBack) {
        return new DatabaseOptions(locale, logins, scratch, next, restarts, nextTakenBack, extensions, allowedExtensions);
    }

    public DatabaseOptions restarted() {
        return new DatabaseOptions(locale, logins, scratch, settings, restarts + 1, takenBack, extensions, allowedExtensions);
    }

    public DatabaseOptions withExtensions(List<String> next) {
        return new DatabaseOptions(locale, logins, scratch, settings, restarts, takenBack, next, allowedExtensions);
    }

    public DatabaseOptions withAllowedExtensions(List<String> next) {
        return new DatabaseOptions(locale, logins, scratch, settings, restarts, takenBack, extensions, next);
    }
}
