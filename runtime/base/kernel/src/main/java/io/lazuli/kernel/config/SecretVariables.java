package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the variables of the environment from which a configuration takes secrets. Pure. */
public final class SecretVariables {

    /** They may be a part of a secret setting, such as the path of a key's file, but are no secrets themselves. */
    private static final Set<String> HARMLESS = Set.of("HOME", "USER", "LOGNAME", "PATH", "PWD", "TMPDIR", "TZ", "LANG");

    private SecretVariables() {}

    /**
     * Those that a secret setting refers to, also by way of other settings. Also those that hold such a setting's value, as
     * options of the JVM can.
     */
    public static SortedSet<String> of(Config unresolved, Map<String, String> environment) {
        Map<String, ConfigValue> secrets = resolve(unresolved, environment);
        secrets.entrySet().removeIf(setting -> !Redactor.isSecret(setting.getKey(), setting.getValue()));
        // A resolved value does not tell which variables it came from. So a second resolution puts in marks for their values.
        Map<String, String> marks = environment.keySet().stream().collect(Collectors.toMap(name -> name, SecretVariables::mark));
        Map<String, ConfigValue> marked = secrets.isEmpty() ? Map.of() : resolve(unresolved, marks);
        SortedSet<String> names = new TreeSet<>();
        secrets.forEach((key, value) -> {
            if (marked.containsKey(key)) {
                String secret = String.valueOf(value.unwrapped());
                String sources = String.valueOf(marked.get(key).unwrapped());
                boolean isSearched = secret.length() >= Redactor.MIN_SEARCHED_LENGTH;
                environment.forEach((name, content) -> {
                    if (sources.contains(marks.get(name)) || (isSearched && content.contains(secret))) {
                        names.add(name);
                    }
                });
            }
        });
        names.removeAll(HARMLESS);
        return names;
    }

    private static String mark(String name) {
        return "\0" + name + "\0";
    }

    /** The variables themselves are not among the result. */
    private static Map<String, ConfigValue> resolve(Config unresolved, Map<String, String> variables) {
        Properties properties = new Properties();
        properties.putAll(variables);
        Config resolved = unresolved.withFallback(ConfigFactory.parseProperties(properties)).resolve();
        for (String key : resolved.root().keySet()) {
            if (!unresolved.root().containsKey(key)) {
                resolved = resolved.root().withoutKey(key).toConfig();
            }
        }
        return Redactor.flatten(resolved);
    }
}
