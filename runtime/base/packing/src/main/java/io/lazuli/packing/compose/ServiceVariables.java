package io.lazuli.packing.compose;

import com.typesafe.config.ConfigUtil;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.packing.ConfText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables of one service. Values from outside the compose file, and those that look secret, stay out of the package. */
final class ServiceVariables {

    private static final Pattern NAME = Pattern.compile("(?!LAZULI_)[!-~&&[^=]]{1,128}");
    private static final int MAX_VALUE_CHARS = 128 << 10;

    private final Map<String, String> packed = new TreeMap<>();
    private final Map<String, String> settings = new TreeMap<>();
    /** The names of {@code environment}, which goes before all files. */
    private final Set<String> declared = new HashSet<>();
    private final Map<String, String> ofFiles = new HashMap<>();
    /** The words of its commands, which may name variables. */
    private final List<String> scripts = new ArrayList<>();
    private final Set<String> secretKeys = new TreeSet<>();

    void readEnvironment(YamlValue environment) {
        environment.forEach(entry -> {
            Interpolation.Result given = entry.interpolated();
            if (environment.isMapping()) {
                declare(entry, entry.key(), entry.isNull() ? null : given.text(), given.used().isEmpty());
            } else {
                String[] parts = given.text().split("=", 2);
                declare(entry, parts[0], parts.length == 1 ? null : parts[1], given.used().isEmpty());
            }
        });
    }

    /** @param written null if the caller's variable of that name gives the value */
    private void declare(YamlValue entry, String name, String written, boolean literal) {
        String value = written != null && entry.folder().template().declares(name, written) ? null : written;
        declared.add(name);
        packed.remove(name);
        settings.remove(name);
        String found = value == null ? entry.folder().variables().get(name) : value;
        if (found != null) {
            entry.folder().budget().charge(value == null ? found.length() : 0);
            check(entry, name, found);
            boolean harmless = value != null && literal && (value.isEmpty() || !Secrets.isSecret(name, value));
            (harmless ? packed : settings).put(name, found);
        }
    }

    /** It comes after {@code environment}, whose values the file sees. */
    void readFile(YamlValue entry) {
        ComposeFolder folder = entry.folder();
        Path file = folder.resolve((entry.isMapping() ? entry.require("path") : entry).text(), entry.line());
        Optional<Map<String, String>> provided = folder.providedEnvFile(file);
        if (provided.isEmpty() && entry.isMapping() && !entry.get("required").map(YamlValue::isTrue).orElse(true)
                && !Files.exists(file)) {
            return;
        }
        boolean raw = entry.isMapping() && entry.get("format").filter(format -> format.text().equals("raw")).isPresent();
        Map<String, String> visible = new HashMap<>(packed);
        visible.putAll(settings);
        visible.keySet().retainAll(declared);
        visible.putAll(folder.variables());
        provided.orElseGet(() -> folder.readVariables(file, entry.line(), raw, visible, ofFiles)).forEach((name, value) -> {
            ofFiles.put(name, value);
            if (!declared.contains(name)) {
                check(entry, name, value);
                settings.put(name, value);
            }
        });
    }

    private static void check(YamlValue entry, String name, String value) {
        if (!NAME.matcher(name).matches()) {
            throw entry.line().refusal("'" + name + "' cannot name a setting; use 1 to 128 ASCII characters "
                    + "other than space and '=', and do not begin with LAZULI_");
        }
        if (value.length() > MAX_VALUE_CHARS || value.indexOf(0) >= 0) {
            throw entry.line().refusal(name + " has NUL or more than " + MAX_VALUE_CHARS + " characters; mount it as a file");
        }
    }

    /** The words of a list, or of a string that is split. */
    List<String> command(YamlValue command) {
        if (command.isList()) {
            return words(command.items());
        }
        List<String> words = new ArrayList<>();
        ShellWords.split(command.text(), command.line()).forEach(word -> words.add(word(command, word, words.size())));
        return words;
    }

    List<String> words(List<YamlValue> items) {
        List<String> words = new ArrayList<>();
        items.forEach(item -> words.add(word(item, item.text(), words.size())));
        return words;
    }

    /** A word with the value of a variable becomes a setting. Its name tells whether lists must mask it. */
    private String word(YamlValue source, String word, int index) {
        Map<String, String> used = source.interpolated().used();
        scripts.add(word);
        if (used.isEmpty() || source.template().contains(word)) {
            return ConfText.literalWord(word);
        }
        boolean secret = used.entrySet().stream().anyMatch(variable -> Secrets.isSecret(variable.getKey(), variable.getValue()));
        String name = "COMPOSE_" + source.key().toUpperCase(Locale.ROOT) + "_" + index + (secret ? "_SECRET" : "");
        check(source, name, word);
        settings.put(name, word);
        return "$(" + name + ")";
    }

    /**
     * The last step for a template. It adds the variables that scripts expect, and finds the secrets that the service uses.
     *
     * @param files the texts of its inline files
     */
    void complete(YamlValue service, Collection<String> files) {
        ComposeFolder folder = service.folder();
        packed.putAll(folder.template().settings());
        Stream.concat(scripts.stream(), files.stream()).flatMap(text -> folder.template().impliedBy(text).stream())
                .filter(name -> !declared.contains(name)).forEach(name -> settings.computeIfAbsent(name, any ->
                        Optional.ofNullable(folder.variable(name)).or(() -> folder.template().fallback(name)).orElse(null)));
        Stream.concat(settings.values().stream(), files.stream()).map(folder.generated()::keysIn).forEach(secretKeys::addAll);
        settings.keySet().removeAll(secretKeys);
        packed.keySet().removeAll(secretKeys);
    }

    /** Those of its generated variables. */
    Set<String> secretKeys() {
        return secretKeys;
    }

    Map<String, String> settings() {
        return settings;
    }

    void addTo(Map<String, String> keys) {
        if (!packed.isEmpty()) {
            Map<String, String> quoted = new TreeMap<>(packed);
            quoted.replaceAll((name, value) -> ConfigUtil.quoteString(value));
            keys.put("settings", ConfText.block(quoted));
        }
        List<String> required = Stream.concat(settings.keySet().stream(), secretKeys.stream()).sorted().toList();
        if (!required.isEmpty()) {
            keys.put("required-settings", ConfText.list(required));
        }
        if (!secretKeys.isEmpty()) {
            keys.put("embed-secrets", "true");
        }
    }
}
