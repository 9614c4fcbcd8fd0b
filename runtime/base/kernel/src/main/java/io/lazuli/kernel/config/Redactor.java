package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes secrets out of what is shown to others. It knows the values that {@link Secrets} finds in a configuration and an
 * environment, and the look of signatures, keys and tokens.
 */
public final class Redactor {

    public static final String HIDDEN = "[hidden]";

    /** A shorter value is hidden where it is set, but not searched for: it would match harmless text. */
    static final int MIN_SEARCHED_LENGTH = 8;
    private static final Set<String> HARMLESS_VARIABLES = Set.of("PWD", "OLDPWD");
    private static final Pattern SHOWN_VARIABLES = Pattern.compile("(LAZULI|_?JAVA|JDK|LC|MALLOC)_.*|LANG|TZ|PATH");
    private static final Pattern BEFORE_OPTION = Pattern.compile("(?m)(?<=\\s)(?=[\"']?-[DX])|^");
    /** The first group of each stays. */
    private static final List<Pattern> LOOKS = Stream.of(
            "(?i)((?:sig|signature|key[12]?|password|pwd|secret|token)(?:=|%3D|%253D)[\"']?)[^\\s&;\"']+(?<!\\\\)",
            "(?i)((?:signature|key[12]?|password|secret|token)\\\\?\" ?: ?\\\\?\")[^\"\\\\]+",
            "(Bearer |Basic (?=[A-Za-z0-9+/=]{12})|SharedKey(?:Lite)? [a-z0-9]{1,24}:)[^\\s\"']+",
            "(lazuli-master-key:[0-9a-f]{1,32}:)[A-Za-z0-9+/=]+",
            "(lazuli_)[0-9a-f]{16,}",
            "(?<!pekko)(://)[^/\\s@\"]{1,500}(?=@)",
            "(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[A-Za-z0-9+/=\\s\\\\]+",
            "(?<![A-Za-z0-9+/])()[A-Za-z0-9+/]{86}==").map(Pattern::compile).toList();

    private final Map<String, ConfigValue> settings;
    private final Map<String, String> environment;
    private final List<String> known;

    /** The configuration is resolved. {@code others} are further secrets. */
    public Redactor(Config config, Map<String, String> environment, Collection<String> others) {
        this.environment = new TreeMap<>(environment);
        this.settings = flatten(config);
        List<String> secrets = new ArrayList<>(others);
        settings.forEach((key, value) -> {
            if (isSecret(key, value)) {
                secrets.add(String.valueOf(value.unwrapped()));
            }
        });
        environment.forEach((name, value) -> {
            if (!HARMLESS_VARIABLES.contains(name) && Secrets.isSecret(name, value)) {
                secrets.add(value);
            }
        });
        known = secrets.stream().filter(secret -> secret.length() >= MIN_SEARCHED_LENGTH)
                .flatMap(secret -> Stream.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8))).distinct()
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
    }

    public String scrub(String text) {
        String scrubbed = text;
        for (String secret : known) {
            scrubbed = scrubbed.replace(secret, HIDDEN);
        }
        for (Pattern look : LOOKS) {
            scrubbed = look.matcher(scrubbed).replaceAll("$1" + HIDDEN);
        }
        return scrubbed;
    }

    /** Lazuli's and Pekko's settings, one a line. Of Pekko's only those that are no defaults. */
    public String settings() {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().startsWith("lazuli.")
                        || (setting.getKey().startsWith("pekko.") && !isDefault(setting.getValue())))
                .map(setting -> setting.getKey() + " = " + (isSecret(setting.getKey(), setting.getValue())
                        ? HIDDEN : scrub(String.valueOf(setting.getValue().unwrapped()))) + "\n")
                .collect(Collectors.joining());
    }

    /** One variable a line. Only those that bear on a node show their value. */
    public String environment() {
        return environment.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + (SHOWN_VARIABLES.matcher(variable.getKey()).matches()
                        && !Secrets.isSecret(variable.getKey(), "") ? options(variable.getValue()) : HIDDEN) + "\n")
                .collect(Collectors.joining());
    }

    /** Options of a JVM. The value of one with a secret name is hidden up to the next option or the end of its line. */
    public String options(String text) {
        return scrub(BEFORE_OPTION.splitAsStream(text).map(option -> {
            int equals = option.indexOf('=');
            return equals > 0 && Secrets.isSecret(option.substring(0, equals), "")
                    ? option.substring(0, equals + 1) + HIDDEN + option.substring(option.stripTrailing().length()) : option;
        }).collect(Collectors.joining()));
    }

    /** Each value that is no object and no list with elements, by its path. */
    static Map<String, ConfigValue> flatten(Config config) {
        Map<String, ConfigValue> settings = new TreeMap<>();
        config.root().forEach((key, value) -> flatten(key, value, settings));
        return settings;
    }

    private static void flatten(String key, ConfigValue value, Map<String, ConfigValue> settings) {
        switch (value) {
            case ConfigObject object -> object.forEach((name, inner) -> flatten(key + "." + name, inner, settings));
            case ConfigList list when !list.isEmpty() -> {
                for (int i = 0; i < list.size(); i++) {
                    flatten(key + "[" + i + "]", list.get(i), settings);
                }
            }
            default -> settings.put(key, value);
        }
    }

    static boolean isSecret(String key, ConfigValue value) {
        String text = String.valueOf(value.unwrapped());
        boolean limit = key.startsWith("max-", key.lastIndexOf('.') + 1);
        return !isDefault(value) && !limit && !text.isEmpty() && (key.contains(".headers.") || Secrets.isSecret(key, text));
    }

    private static boolean isDefault(ConfigValue value) {
        return value.origin().resource() != null;
    }
}
