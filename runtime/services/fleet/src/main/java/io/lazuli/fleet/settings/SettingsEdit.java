package io.lazuli.fleet.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.api.ApiException;
import io.lazuli.api.fleet.SettingsApi.CloudSetting;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.api.fleet.SettingsApi.SettingsChange;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns what a person has typed into settings, and shows them. It is pure, and refuses with an {@link ApiException}. */
final class SettingsEdit {

    private static final String ACCOUNTS = AgreedSetting.ACCOUNTS.key();
    private static final Pattern OF_ACCOUNT = Pattern.compile("lazuli\\.accounts\\.([a-z0-9]+)\\.(key1|key2|keys)");

    private SettingsEdit() {}

    /** @param running tells which keys take lists and objects, and has the accounts while the cloud keeps none */
    static SettingsFile apply(SettingsChange change, SettingsFile kept, Config running) {
        if ((change.set().isEmpty() && change.unset().isEmpty())
                || Stream.concat(change.set().values().stream(), change.unset().stream()).anyMatch(Objects::isNull)) {
            throw ApiException.invalid("name keys to set, each with a text, or keys to unset");
        }
        Map<String, ConfigValue> next = new HashMap<>(kept.settings());
        change.unset().forEach(key -> edit(next, key, Optional.empty(), running));
        new TreeMap<>(change.set()).forEach((key, text) -> edit(next, key, Optional.of(text), running));
        SettingsFile edited = kept.followedBy(next);
        if (edited.text().getBytes(StandardCharsets.UTF_8).length > SettingsFile.MAX_BYTES) {
            throw ApiException.invalid("the settings would take more than " + SettingsFile.MAX_BYTES + " bytes");
        }
        return edited;
    }

    static CloudSettings shown(SettingsFile kept) {
        return new CloudSettings(kept.revision(), SharedSetting.ALL.stream().map(setting -> new CloudSetting(setting.key(),
                Optional.ofNullable(kept.settings().get(setting.key())).map(value -> textOf(setting, value)).orElse(null),
                setting.whyFixed().orElse(null))).toList());
    }

    private static String textOf(SharedSetting setting, ConfigValue value) {
        if (setting.isSecret()) {
            return Redactor.HIDDEN;
        }
        return value.unwrapped() instanceof String text ? text : value.render(ConfigRenderOptions.concise());
    }

    private static void edit(Map<String, ConfigValue> settings, String given, Optional<String> text, Config running) {
        String key = given.startsWith(SharedSetting.PREFIX) ? given : SharedSetting.PREFIX + given;
        Matcher account = OF_ACCOUNT.matcher(key);
        if (account.matches()) {
            ConfigValue accounts = settings.getOrDefault(ACCOUNTS, running.getValue(ACCOUNTS));
            settings.put(ACCOUNTS, withField(accounts, account.group(1), account.group(2), text));
            return;
        }
        SharedSetting.named(key).orElseThrow(() -> unknown(key)).whyFixed().ifPresent(reason -> {
            throw ApiException.invalid(key + " cannot be changed here: " + reason);
        });
        text.ifPresentOrElse(
                value -> settings.put(key, valueOf(key, value.strip(), running.getValue(key))), () -> settings.remove(key));
    }

    private static ApiException unknown(String key) {
        if (key.equals(AgreedSetting.ADMIN_TOKEN.key())) {
            return ApiException.invalid(key + " cannot be changed here: 'lazuli certs rotate' replaces it");
        }
        // Base64 ends with "=", so a secret without a key arrives as a key.
        return ApiException.invalid(!key.matches("[a-z.-]{1,100}") ? "a key is unknown; 'lazuli cloud list --all' shows the keys"
                : key + " is not among the keys of 'lazuli cloud list --all'"
                        + Spelling.hint(Spelling.nearest(key, SharedSetting.ALL.stream().map(SharedSetting::key).toList())));
    }

    private static ConfigValue withField(ConfigValue accounts, String name, String field, Optional<String> text) {
        List<ConfigObject> all = new ArrayList<>(accounts.atPath(ACCOUNTS).getObjectList(ACCOUNTS));
        ConfigObject account = all.stream().filter(one -> name.equals(one.toConfig().getString("name"))).findAny()
                .orElseThrow(() -> ApiException.invalid(ACCOUNTS + " has no account '" + name + "'"));
        all.set(all.indexOf(account), text.map(value -> account.withValue(field, ConfigValueFactory.fromAnyRef(value.strip())))
                .orElseGet(() -> account.withoutKey(field)));
        return ConfigValueFactory.fromIterable(all);
    }

    /** Only JSON is parsed, because HOCON could name the node's files and variables. */
    private static ConfigValue valueOf(String key, String text, ConfigValue example) {
        if (example instanceof ConfigList && !text.startsWith("[")) {
            return ConfigValueFactory.fromIterable(
                    Stream.of(text.split(",", -1)).map(String::strip).filter(item -> !item.isEmpty()).toList());
        }
        if (!(example instanceof ConfigList || example instanceof ConfigObject)) {
            return ConfigValueFactory.fromAnyRef(text);
        }
        try {
            return ConfigFactory.parseString("{\"value\": " + text + "}",
                    ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON)).getValue("value");
        } catch (ConfigException mayQuoteSecret) {
            throw ApiException.invalid(key + " must be " + (example instanceof ConfigList ? "a list" : "an object") + " in JSON");
        }
    }
}
