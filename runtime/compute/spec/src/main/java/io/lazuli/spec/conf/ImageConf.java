package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link ImageOptions}. */
final class ImageConf {

    static final String HEALTH_CHECK = "health-check";
    static final String ALIASES = "aliases";
    static final KeyType<Map<String, String>> MANIFESTS = KeyType.<Map<String, String>>unread("")
            .shownBy((key, manifests) -> Map.of(key, String.join(", ", new TreeSet<>(manifests.keySet()))));
    private static final Pattern REFERENCE = Pattern.compile("\\P{C}{1,512}");
    private static final Pattern ABSOLUTE = Pattern.compile("/\\P{C}{0,1023}");
    private static final Pattern USER_AND_GROUP = Pattern.compile("\\w[\\w.@$-]{0,63}(:\\w[\\w.@$-]{0,63})?");
    private static final Pattern SIGNAL = Pattern.compile("(?i)[1-9]|[1-5][0-9]|6[0-4]|(SIG)?(HUP|INT|QUIT|ILL|TRAP|ABRT|BUS|FPE"
            + "|KILL|USR[12]|SEGV|PIPE|ALRM|TERM|STKFLT|CHLD|CONT|STOP|TSTP|TTIN|TTOU|URG|XCPU|XFSZ|VTALRM|PROF|WINCH|IO|PWR|SYS"
            + "|RTMIN(\\+([1-9]|1[0-5]))?|RTMAX(-([1-9]|1[0-4]))?)");
    private static final Pattern ALIAS = Pattern.compile("(?=.{1,253}$)(?![0-9.]+$|localhost$)[\\w-]{1,63}(\\.[\\w-]{1,63})*");
    private static final int MAX_ALIASES = 16;
    private static final int MAX_WORDS = 512;
    private static final int MAX_WORDS_CHARS = 16 << 10;

    private ImageConf() {}

    /** One that the package's lock has. */
    static String reference(RoleDraft role, String key) {
        String reference = matching(role, key, REFERENCE, "a reference such as \"nginx:1.27\"");
        if (!role.context().lock().images().containsKey(reference)) {
            throw role.wrong(key, "'" + reference + "' was not resolved to a digest; put the service.conf into a folder, and"
                    + " deploy that with 'lazuli deploy' of this version");
        }
        // This refuses an empty one, which would count as no image.
        return role.string(key);
    }

    /** A key of images tells better what is missing than the lack of a class does, so those are checked first. */
    static String withoutImage(RoleDraft role) {
        RoleKeyTable.ROWS.stream().filter(key -> key.scopes().contains(KeyScope.IMAGES)).forEach(key -> key.checkScope(role));
        return "";
    }

    static List<String> words(SettingsReader role, String key) {
        List<String> words = role.stringOrStrings(key);
        if (!role.isList(key) && words.getFirst().chars().anyMatch(Character::isWhitespace)) {
            throw role.wrong(key, "must be a list of words, as in [\"sh\", \"-c\", \"echo hello\"]");
        }
        if (words.size() > MAX_WORDS || words.stream().mapToLong(String::length).sum() > MAX_WORDS_CHARS) {
            throw role.wrong(key, "can have at most " + MAX_WORDS + " words and " + MAX_WORDS_CHARS
                    + " characters; mount a longer script with 'files'");
        }
        if (words.stream().anyMatch(word -> word.contains("\0"))) {
            throw role.wrong(key, "must not contain the character NUL");
        }
        // Docker takes one empty word for none.
        return words.equals(List.of("")) ? List.of() : words;
    }

    /** A name leads to one role. */
    static void checkAliases(SettingsReader top, List<RoleManifest> roles) {
        Map<String, String> owners = new HashMap<>();
        roles.forEach(role -> owners.put(role.name(), role.name()));
        for (RoleManifest role : roles) {
            for (String alias : role.options().image().aliases()) {
                String owner = owners.computeIfAbsent(alias, any -> role.name());
                if (!owner.equals(role.name())) {
                    throw top.under("roles." + role.name()).wrong(ALIASES, "'" + alias + "' is a name of role '" + owner + "'");
                }
            }
        }
    }

    static int withoutPort(RoleDraft role) {
        role.image().filter(image -> role.is(RoleKind.WEB)).ifPresent(image -> {
            throw role.wrong("port", "is missing; name the port on which the image serves HTTP"
                    + (image.exposedPorts().isEmpty() ? "" : "; it exposes " + image.exposedPorts()));
        });
        return 0;
    }

    static String directory(SettingsReader role, String key) {
        return matching(role, key, ABSOLUTE, "an absolute path such as /app");
    }

    static String user(SettingsReader role, String key) {
        return matching(role, key, USER_AND_GROUP, "USER or USER:GROUP, by name or number");
    }

    static String stopSignal(SettingsReader role, String key) {
        String signal = matching(role, key, SIGNAL, "a signal such as SIGQUIT, or its number").toUpperCase(Locale.ROOT);
        return signal.matches("[0-9]*|SIG.*") ? signal : "SIG" + signal;
    }

    static boolean healthCheckIsOff(RoleDraft role, String key) {
        ConfigValue value = role.keys().get(key);
        String word = String.valueOf(value.unwrapped());
        Set<String> known = RoleKeyTable.namesIn(key);
        if (!VolumeConf.OFF.contains(word) && !VolumeConf.ON.contains(word)
                && !(value instanceof ConfigObject block && known.containsAll(block.keySet()))) {
            throw role.wrong(key, "must be off, or a block with some of " + String.join(", ", known));
        }
        return VolumeConf.OFF.contains(word);
    }

    static List<String> aliases(SettingsReader role, String key) {
        List<String> aliases = names(role, key).stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().toList();
        if (aliases.size() > MAX_ALIASES || !aliases.stream().allMatch(ALIAS.asMatchPredicate())) {
            throw role.wrong(key, "must be at most " + MAX_ALIASES + " host names such as db or my_cache, and not localhost");
        }
        return aliases;
    }

    /** A list, or a text with commas. Sorted. */
    static List<String> names(SettingsReader role, String key) {
        return role.stringOrStrings(key).stream().flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip).distinct().sorted().toList();
    }

    private static String matching(SettingsReader role, String key, Pattern form, String expected) {
        String value = role.stringOrEmpty(key);
        if (!value.isEmpty() && !form.matcher(value).matches()) {
            throw role.wrong(key, "must be " + expected);
        }
        return value;
    }
}
