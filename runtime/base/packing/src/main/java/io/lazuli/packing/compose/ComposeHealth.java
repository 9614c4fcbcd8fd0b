package io.lazuli.packing.compose;

import io.lazuli.packing.ConfText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Translates {@code healthcheck}. */
final class ComposeHealth {

    private static final List<String> SHELL = List.of("/bin/sh", "-c");

    private ComposeHealth() {}

    /** The value of {@code health-check}; empty if the check of the image stays as it is. */
    static Optional<String> read(YamlValue check, ServiceVariables variables) {
        if (check.get("disable").filter(YamlValue::isTrue).isPresent()
                || check.get("test").filter(test -> form(test).equals("NONE")).isPresent()) {
            return Optional.of("off");
        }
        Map<String, String> keys = new TreeMap<>();
        check.forEachKey(entry -> {
            switch (entry.key()) {
                case "test" -> keys.put("command", ConfText.list(command(entry, variables)));
                case "interval", "timeout", "start_period" ->
                        keys.put(entry.key().replace('_', '-'), ComposeUnits.duration(ComposeUnits.millis(entry)));
                case "retries" -> keys.put("retries", Integer.toString(ComposeUnits.count(entry)));
                case "disable" -> { }
                default -> entry.ignore("");
            }
        });
        // Zero leaves the value of the image.
        keys.values().removeAll(Set.of("0", "0s"));
        return keys.isEmpty() ? Optional.empty() : Optional.of(ConfText.block(keys));
    }

    private static String form(YamlValue test) {
        return test.isList() ? test.items().stream().findFirst().map(YamlValue::text).orElse("") : "CMD-SHELL";
    }

    private static List<String> command(YamlValue test, ServiceVariables variables) {
        List<String> words = variables.words(test.items().stream().skip(test.isList() ? 1 : 0).toList());
        if (words.isEmpty() || !form(test).matches("CMD|CMD-SHELL")) {
            throw test.refusal("must be a string, or a list of CMD or CMD-SHELL and the command");
        }
        return form(test).equals("CMD") ? words : Stream.concat(SHELL.stream(), words.stream()).toList();
    }
}
