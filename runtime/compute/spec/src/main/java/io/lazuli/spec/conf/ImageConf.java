package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link ImageOptions}. */
public final class ImageConf {

    static final String IMAGE = "image";
    static final String COMMAND = "command";
    static final String ENTRYPOINT = "entrypoint";
    static final String HEALTH_CHECK = "health-check";
    static final String ALIASES = "aliases";
    static final List<String> HEALTH_KEYS = List.of(COMMAND, "interval", "retries", "start-period", "timeout");

    private static final String PORT = "port";
    private static final String DIRECTORY = "working-directory";
    private static final String USER = "user";
    private static final String STOP_SIGNAL = "stop-signal";
    private static final String ANY_PORT = "any-port";

    static final List<String> KEYS =
            List.of(IMAGE, PORT, ENTRYPOINT, DIRECTORY, USER, STOP_SIGNAL, HEALTH_CHECK, MountedFiles.KEY, ANY_PORT, ALIASES);

    private static final Pattern REFERENCE = Pattern.compile("\\P{C}{1,512}");
    private static final Pattern ABSOLUTE = Pattern.compile("/\\P{C}{0,1023}");
    private static final Pattern USER_AND_GROUP = Pattern.compile("\\w[\\w.@$-]{0,63}(:\\w[\\w.@$-]{0,63})?");
    private static final Pattern SIGNAL = Pattern.compile("(?i)[1-9]|[1-5][0-9]|6[0-4]|(SIG)?(HUP|INT|QUIT|ILL|TRAP|ABRT|BUS|FPE"
            + "|KILL|USR[12]|SEGV|PIPE|ALRM|TERM|STKFLT|CHLD|CONT|STOP|TSTP|TTIN|TTOU|URG|XCPU|XFSZ|VTALRM|PROF|WINCH|IO|PWR|SYS"
            + "|RTMIN(\\+([1-9]|1[0-5]))?|RTMAX(-([1-9]|1[0-4]))?)");
    private static final Pattern ALIAS = Pattern.compile("(?=.{1,253}$)(?![0-9.]+$|localhost$)[\\w-]{1,63}(\\.[\\w-]{1,63})*");
    private static final int MAX_ALIASES = 16;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_WORDS = 512;
    private static final int MAX_WORDS_CHARS = 16 << 10;
    private static final int MAX_RETRIES = 100_000;
    private static final long MIN_HEALTH_MILLIS = 100;
    private static final long MAX_HEALTH_MILLIS = 86_400_000;

    private ImageConf() {}

    /** Whether versions before format level 26 do not know this key of a role. */
    public static boolean isKey(String key) {
        return KEYS.contains(key) || DependencyConf.KEYS.contains(key);
    }

    /** What the lock says of the role's image; empty for a role without one. */
    static Optional<ImageLock.Entry> locked(SettingsReader role, RoleKind kind, ImageLock lock) {
        if (!role.has(IMAGE)) {
            refuse(role, KEYS, "is only for a role with an 'image'");
            return Optional.empty();
        }
        refuse(role, List.of("class", WebConf.WAR, WebConf.SITE, "heartbeat"), "is not for a role with an 'image'; remove it");
        if (kind != RoleKind.WEB && kind != RoleKind.WORKER && kind != RoleKind.JOB) {
            throw role.wrong(IMAGE, "an image has kind = web, worker or job");
        }
        String reference = matching(role, IMAGE, REFERENCE, "a reference such as \"nginx:1.27\"");
        if (!lock.images().containsKey(reference)) {
            throw role.wrong(IMAGE, "'" + reference + "' was not resolved to a digest; put the service.conf into a folder, and"
                    + " deploy that with 'lazuli deploy' of this version");
        }
        return Optional.of(lock.images().get(reference));
    }

    /** @param keys the object that {@code role} reads */
    static ImageOptions options(
            ConfigObject keys, SettingsReader role, RoleKind kind, ImageLock.Entry image, SettingsReader top) {
        Map<String, String> files = MountedFiles.read(role);
        return new ImageOptions(role.string(IMAGE), image.digest(), image.manifests(), port(role, kind, image), process(role),
                health(keys, role), files, role.has(ANY_PORT) && role.bool(ANY_PORT), aliases(role), List.of(), List.of(),
                MountedFiles.digestOf(files, top));
    }

    /** Empty if the key is missing. */
    static List<String> words(SettingsReader role, String key) {
        if (!role.has(key)) {
            return List.of();
        }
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

    private static int port(SettingsReader role, RoleKind kind, ImageLock.Entry image) {
        if (kind != RoleKind.WEB) {
            refuse(role, List.of(PORT), "is only for kind = web; other roles have 'ports' or 'any-port'");
            return 0;
        }
        if (!role.has(PORT)) {
            throw role.wrong(PORT, "is missing; name the port on which the image serves HTTP"
                    + (image.exposedPorts().isEmpty() ? "" : "; it exposes " + image.exposedPorts()));
        }
        return role.intIn(PORT, 1, MAX_PORT);
    }

    private static ImageProcess process(SettingsReader role) {
        String signal = matching(role, STOP_SIGNAL, SIGNAL, "a signal such as SIGQUIT, or its number").toUpperCase(Locale.ROOT);
        return new ImageProcess(role.has(ENTRYPOINT), words(role, ENTRYPOINT),
                matching(role, DIRECTORY, ABSOLUTE, "an absolute path such as /app"),
                matching(role, USER, USER_AND_GROUP, "USER or USER:GROUP, by name or number"),
                signal.matches("[0-9]*|SIG.*") ? signal : "SIG" + signal);
    }

    private static ImageHealth health(ConfigObject keys, SettingsReader role) {
        if (!role.has(HEALTH_CHECK)) {
            return ImageHealth.OF_IMAGE;
        }
        ConfigValue value = keys.get(HEALTH_CHECK);
        String word = String.valueOf(value.unwrapped());
        if (VolumeConf.OFF.contains(word) || VolumeConf.ON.contains(word)) {
            return new ImageHealth(VolumeConf.OFF.contains(word), List.of(), 0, 0, 0, 0);
        }
        if (!(value instanceof ConfigObject block) || !HEALTH_KEYS.containsAll(block.keySet())) {
            throw role.wrong(HEALTH_CHECK, "must be off, or a block with some of " + String.join(", ", HEALTH_KEYS));
        }
        SettingsReader check = role.under(HEALTH_CHECK);
        return new ImageHealth(false, words(check, COMMAND), millis(check, "interval", MIN_HEALTH_MILLIS),
                millis(check, "timeout", MIN_HEALTH_MILLIS), millis(check, "start-period", 0),
                check.has("retries") ? check.intIn("retries", 0, MAX_RETRIES) : 0);
    }

    private static long millis(SettingsReader check, String key, long minMillis) {
        return check.has(key) ? check.millisIn(key, minMillis, MAX_HEALTH_MILLIS) : 0;
    }

    private static List<String> aliases(SettingsReader role) {
        List<String> aliases = names(role, ALIASES).stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().toList();
        if (aliases.size() > MAX_ALIASES || !aliases.stream().allMatch(ALIAS.asMatchPredicate())) {
            throw role.wrong(ALIASES, "must be at most " + MAX_ALIASES + " host names such as db or my_cache, and not localhost");
        }
        return aliases;
    }

    /** A list, or a text with commas. Sorted. */
    static List<String> names(SettingsReader role, String key) {
        return !role.has(key) ? List.of() : role.stringOrStrings(key).stream().flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip).distinct().sorted().toList();
    }

    private static String matching(SettingsReader role, String key, Pattern form, String expected) {
        String value = role.has(key) ? role.stringOrEmpty(key) : "";
        if (!value.isEmpty() && !form.matcher(value).matches()) {
            throw role.wrong(key, "must be " + expected);
        }
        return value;
    }

    private static void refuse(SettingsReader role, List<String> keys, String problem) {
        keys.stream().filter(role::has).findFirst().ifPresent(key -> {
            throw role.wrong(key, problem);
        });
    }
}
