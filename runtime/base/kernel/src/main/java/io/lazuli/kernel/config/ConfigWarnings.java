package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds what a configuration file says in vain: keys that the reference configuration lacks, and damaged or ambiguous values.
 *
 * <p>Below {@code lazuli} every unknown key is reported. Elsewhere, and in the blocks of Pekko's plug-ins and dispatchers, the
 * reference is incomplete, so a key is reported only if it resembles a known one. An empty object in the reference takes any
 * key. A key that a substitution uses is the owner's variable. No warning shows a value other than a number, since it
 * may be secret.
 */
public final class ConfigWarnings {

    private static final String OURS = "lazuli";
    private static final int MAX_WARNINGS = 20;
    private static final char REPLACEMENT = 0xFFFD;
    /** The reference has no elements of lists to learn from. */
    private static final Map<String, Set<String>> ELEMENT_KEYS = Map.of(
            "lazuli.accounts", Set.of("name", "key1", "key2", "keys"),
            "lazuli.tls.certificates", Set.of("certificate", "key", "password"));

    private final String unresolvedText;
    private final List<String> ourPaths = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private ConfigWarnings(Config file, Config reference) {
        unresolvedText = file.root().render(ConfigRenderOptions.concise());
        collectPaths(OURS, reference.getObject(OURS));
    }

    /**
     * One line for each finding, at most {@value #MAX_WARNINGS}.
     *
     * @param file as it was parsed
     * @param effective the file with the reference behind it, resolved
     * @param reference resolved
     */
    public static List<String> of(Config file, Config effective, Config reference) {
        ConfigWarnings found = new ConfigWarnings(file, reference);
        found.compare("", effective.root(), reference.root(), false);
        return found.warnings.stream().limit(MAX_WARNINGS).toList();
    }

    private void collectPaths(String path, ConfigValue value) {
        ourPaths.add(path);
        if (value instanceof ConfigObject object) {
            object.forEach((key, child) -> collectPaths(path + "." + key, child));
        }
    }

    private void compare(String prefix, ConfigObject given, ConfigObject known, boolean complete) {
        new TreeMap<>(given).forEach((key, value) -> {
            String path = prefix + key;
            if (!known.containsKey(key)) {
                Optional<String> meant = Spelling.nearest(key, known.keySet()).map(name -> prefix + name)
                        .or(() -> complete || prefix.isEmpty() ? elsewhere(path, key) : Optional.empty());
                if ((complete || meant.isPresent()) && !isVariable(path)) {
                    warnUnknown(path, value, meant);
                }
            } else if (value instanceof ConfigObject object && known.get(key) instanceof ConfigObject inner) {
                boolean ofPekko = inner.containsKey("class") || inner.containsKey("executor");
                if (!inner.isEmpty()) {
                    compare(path + ".", object, inner, (complete || path.equals(OURS)) && !ofPekko);
                }
            } else if (value instanceof ConfigList list && ELEMENT_KEYS.containsKey(path)) {
                compareElements(path, list, ELEMENT_KEYS.get(path));
            } else if (complete && value.unwrapped() instanceof String text && text.indexOf(REPLACEMENT) >= 0) {
                warnings.add(place(value) + "the value of '" + path + "' has bytes that are not UTF-8; save the file as UTF-8");
            } else if (complete && !value.equals(known.get(key))) {
                Quantity.ofDefault(known.get(key)).flatMap(kind -> kind.doubt(value.atKey("value"), "value"))
                        .ifPresent(doubt -> warnings.add(place(value) + path + ": " + doubt));
            }
        });
    }

    private void compareElements(String path, ConfigList list, Set<String> known) {
        for (int i = 0; i < list.size(); i++) {
            String prefix = path + "[" + i + "].";
            if (list.get(i) instanceof ConfigObject element) {
                new TreeMap<>(element).forEach((key, value) -> {
                    if (!known.contains(key)) {
                        warnUnknown(prefix + key, value, Spelling.nearest(key, known).map(name -> prefix + name));
                    }
                });
            }
        }
    }

    /** The same key in another block. */
    private Optional<String> elsewhere(String path, String key) {
        return ourPaths.stream().filter(known -> known.endsWith("." + key))
                .min(Comparator.<String>comparingInt(known -> Spelling.distance(path, known)).thenComparing(known -> known));
    }

    private boolean isVariable(String path) {
        return Pattern.compile("\\$\\{\\??" + Pattern.quote(path) + "[.}]").matcher(unresolvedText).find();
    }

    private void warnUnknown(String path, ConfigValue value, Optional<String> meant) {
        warnings.add(place(value) + "the key '" + path + "' is unknown and has no effect" + Spelling.hint(meant));
    }

    private static String place(ConfigValue value) {
        return value.origin().description() + ": ";
    }
}
