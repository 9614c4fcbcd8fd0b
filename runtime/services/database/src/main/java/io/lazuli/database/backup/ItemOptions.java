package io.lazuli.database.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Name;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.database.LoginApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The options and passwords of a database in its item. What an item lacks is as in {@link DatabaseOptions#NONE}, so no locale
 * means {@code C}. What it has is checked, because it becomes part of paths, statements and files of configuration. Pure.
 */
final class ItemOptions {

    private static final String LOCALE = "locale";
    private static final String LOGINS = "logins";
    private static final String ACCESS = "access";
    private static final String ID = "id";
    private static final String SCRATCH = "scratch";
    private static final String SETTINGS = "settings";
    private static final String EXTENSIONS = "extensions";
    private static final String PASSWORD_VERSION = "passwordVersion";
    private static final String PASSWORDS = "passwords";
    private static final int MAX_EXTENSIONS = 512;
    private static final int MAX_SETTINGS = 64;

    private ItemOptions() {}

    static void write(DatabaseOptions options, ObjectNode properties) {
        properties.put(LOCALE, options.locale()).put(SCRATCH, options.scratch());
        options.extensions().forEach(properties.putArray(EXTENSIONS)::add);
        options.settings().forEach(properties.putObject(SETTINGS)::put);
        ObjectNode logins = properties.putObject(LOGINS);
        options.logins().forEach(login -> logins.putObject(login.name()).put(ACCESS, word(login.access())).put(ID, login.id()));
    }

    /**
     * A setting that this cloud does not allow is taken back, so that it costs nobody the data. Anything else fails by a
     * {@link BackupException}, or as {@link DatabaseLocale} does.
     */
    static DatabaseOptions read(JsonNode properties, ServerSetting.Limits limits) {
        require(properties.path(LOGINS).size() <= LoginApi.MAX_LOGINS, "too many logins");
        require(properties.path(EXTENSIONS).size() <= MAX_EXTENSIONS, "too many extensions");
        Map<String, String> settings = new TreeMap<>();
        StringBuilder takenBack = new StringBuilder();
        require(properties.path(SETTINGS).size() <= MAX_SETTINGS, "too many settings");
        for (Map.Entry<String, JsonNode> given : properties.path(SETTINGS).properties()) {
            try {
                ServerSetting setting = ServerSetting.of(given.getKey());
                settings.put(setting.key(), setting.normalized(given.getValue().asText(), limits));
            } catch (DatabaseException refused) {
                takenBack.append("The restore has left out a setting: ").append(refused.getMessage()).append(". ");
            }
        }
        List<String> extensions = !properties.has(EXTENSIONS) ? List.of()
                : TransferJson.list(properties.get(EXTENSIONS), name -> checked(Name.EXTENSION, name.asText()));
        return DatabaseOptions.NONE.withLocale(DatabaseLocale.parse(properties.path(LOCALE).asText(DatabaseLocale.C)))
                .withLogins(properties.path(LOGINS).properties().stream().map(ItemOptions::login).toList())
                .withScratch(properties.path(SCRATCH).booleanValue()).withExtensions(extensions)
                .withSettings(settings, takenBack.toString().strip());
    }

    /** @param logins by the names that {@link Databases#logins} takes */
    static ObjectNode secrets(Map<String, Databases.Logins> logins) {
        ObjectNode secrets = TransferJson.object();
        logins.forEach((name, login) -> {
            ObjectNode place = name.isEmpty() ? secrets : secrets.withObjectProperty(LOGINS).putObject(name);
            login.passwords().forEach(place.put(PASSWORD_VERSION, login.passwordVersion()).putArray(PASSWORDS)::add);
        });
        return secrets;
    }

    /** The reverse of {@link #secrets}. The result can be changed. */
    static Map<String, Databases.Logins> passwords(JsonNode secrets) {
        Map<String, Databases.Logins> logins = new TreeMap<>();
        Stream.concat(secrets.path(LOGINS).properties().stream(), Stream.of(Map.entry("", secrets)))
                .filter(place -> place.getValue().has(PASSWORDS)).forEach(place -> {
                    Databases.Logins login = new Databases.Logins(place.getValue().path(PASSWORD_VERSION).asInt(),
                            TransferJson.list(place.getValue().get(PASSWORDS), JsonNode::asText));
                    require(login.passwordVersion() >= 1 && login.passwords().size() == 2, "malformed passwords");
                    logins.put(place.getKey(), login);
                });
        return logins;
    }

    static String checked(Name rule, String name) {
        require(name.matches(rule.pattern()), "a malformed name of a login or an extension");
        return name;
    }

    static String loginId(JsonNode id) {
        require(id.asText().matches("[0-9a-f]{1,64}"), "a malformed id of a login");
        return id.asText();
    }

    private static ExtraLogin login(Map.Entry<String, JsonNode> named) {
        List<LoginApi.Access> access = Stream.of(LoginApi.Access.values())
                .filter(each -> word(each).equals(named.getValue().path(ACCESS).asText())).toList();
        require(!access.isEmpty(), "a login with an access that this version does not know");
        return new ExtraLogin(
                checked(Name.LOGIN, named.getKey()), access.getFirst(), loginId(named.getValue().path(ID)), List.of());
    }

    private static String word(LoginApi.Access access) {
        return access.name().toLowerCase(Locale.ROOT);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new BackupException(Reason.FAILED, "the backup has " + otherwise);
        }
    }
}
