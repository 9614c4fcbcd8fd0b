package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.packing.compose.GeneratedVariable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;

/**
 * What other settings tell of the generated variables of a template. A database may have such a value, so no new one may replace
 * it. It goes by the keys of the variables. Pure.
 *
 * @param secrets the names of the secrets that hold them
 * @param values their plain values
 * @param unknown those for which a setting has a value that cannot be told from it
 */
record EarlierValues(Map<String, String> secrets, Map<String, String> values, Set<String> unknown) {

    /**
     * @param wanted the settings of the template by role and key, with references
     * @param settings with unmasked values; the role {@code *} stands for all
     */
    static EarlierValues of(Map<String, Map<String, String>> wanted, List<ConfigApi.Setting> settings) {
        EarlierValues found = new EarlierValues(new HashMap<>(), new HashMap<>(), new HashSet<>());
        Map<String, ConfigApi.Setting> bySlot = new HashMap<>();
        for (ConfigApi.Setting setting : settings) {
            bySlot.put(setting.role() + "." + setting.key(), setting);
            if (setting.secret() != null) {
                found.secrets.putIfAbsent(setting.key(), setting.secret().name());
            }
        }
        record Use(String text, ConfigApi.Setting earlier) {}
        // A setting that is only the variable tells it best.
        wanted.entrySet().stream().flatMap(role -> role.getValue().entrySet().stream().flatMap(setting ->
                        Optional.ofNullable(bySlot.getOrDefault(role.getKey() + "." + setting.getKey(),
                                bySlot.get(Overrides.ALL_ROLES + "." + setting.getKey())))
                                .map(earlier -> new Use(setting.getValue(), earlier)).stream()))
                .sorted(Comparator.comparing(use -> GeneratedVariable.keyOf(use.text()).isEmpty()))
                .forEachOrdered(use -> found.learn(use.text(), use.earlier()));
        return found;
    }

    private void learn(String text, ConfigApi.Setting earlier) {
        Optional<String> whole = GeneratedVariable.keyOf(text);
        if (earlier.secret() != null && whole.isPresent()) {
            secrets.putIfAbsent(whole.get(), earlier.secret().name());
            return;
        }
        Map<String, String> parts = earlier.value() == null ? Map.of() : match(text, earlier.value());
        for (String key : GeneratedVariable.keysIn(text)) {
            String part = parts.get(key);
            // The template may have renamed a variable.
            Optional<String> secret = Optional.ofNullable(part).flatMap(GeneratedVariable::keyOf).map(secrets::get);
            if (secret.isPresent()) {
                secrets.putIfAbsent(key, secret.get());
            } else if (part != null && GeneratedVariable.keysIn(part).isEmpty()) {
                values.merge(key, part, (first, other) -> first.isEmpty() ? other : first);
            } else {
                unknown.add(key);
            }
        }
    }

    /** The parts of the value that stand where the text has references. It is empty if the value has another form. */
    static Map<String, String> match(String text, String value) {
        List<MatchResult> references = Secrets.REFERENCE.matcher(text).results().toList();
        if (references.isEmpty() || !value.startsWith(text.substring(0, references.getFirst().start()))) {
            return Map.of();
        }
        Map<String, String> parts = new HashMap<>();
        int at = references.getFirst().start();
        for (int i = 0; i < references.size(); i++) {
            boolean last = i == references.size() - 1;
            String following = text.substring(references.get(i).end(), last ? text.length() : references.get(i + 1).start());
            // A reference in the value has a colon, which must not end the part.
            int from = value.startsWith("$(secret:", at) ? Math.max(at, value.indexOf(')', at)) : at;
            int end = last ? value.length() - following.length() : following.isEmpty() ? -1 : value.indexOf(following, from);
            if (end < at || !value.startsWith(following, end)) {
                return Map.of();
            }
            parts.putIfAbsent(references.get(i).group(1), value.substring(at, end));
            at = end + following.length();
        }
        return parts;
    }

    /** Without the values. */
    @Override
    public String toString() {
        return "EarlierValues" + values.keySet();
    }
}
