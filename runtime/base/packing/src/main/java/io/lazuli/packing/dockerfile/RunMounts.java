package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Translates the mounts of one {@code RUN}. */
final class RunMounts {

    private static final Map<String, String> ALIASES =
            Map.of("dst", "target", "destination", "target", "src", "source", "readonly", "ro", "readwrite", "rw");
    /** A tmpfs of size 0 has no limit, and does not tell what it holds. No such size overflows to 0. */
    private static final Pattern POSITIVE_SIZE = Pattern.compile("[1-9][0-9]{0,8}[kmgKMG]|[1-9][0-9]{0,14}");

    final List<String> flags = new ArrayList<>();
    /** Commands of the shell that go before the step's own. */
    final StringBuilder exports = new StringBuilder();
    final List<String> notes = new ArrayList<>();

    private final BuildahTranslator translator;
    private final Instruction step;
    private final StageScope scope;
    private final Set<String> secrets;
    private final int memoryMib;

    RunMounts(BuildahTranslator translator, Instruction step, StageScope scope, BuildahInputs inputs) {
        this.translator = translator;
        this.step = step;
        this.scope = scope;
        this.secrets = inputs.secrets();
        this.memoryMib = inputs.memoryMib();
    }

    /** A key without a value has {@code true}. */
    static Map<String, String> options(String mount) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("type", "bind"));
        for (String option : mount.replaceAll("[\"']", "").split(",", -1)) {
            String[] pair = option.split("=", 2);
            String key = pair[0].toLowerCase(Locale.ROOT);
            options.put(ALIASES.getOrDefault(key, key), pair.length == 2 ? pair[1] : "true");
        }
        return options;
    }

    void add(String mount) throws PackingException, IOException {
        Map<String, String> options = options(mount);
        Optional<String> from = Optional.ofNullable(options.get("from"));
        for (Map.Entry<String, String> option : options.entrySet()) {
            option.setValue(option.getKey().equals("from") ? translator.nameOf(step, option.getValue())
                    : translator.expand(step, option.getValue()));
        }
        options.computeIfPresent("target", (key, path) -> scope.absolute(path));
        switch (options.get("type")) {
            case "bind" -> {
                // The cache of buildah goes by the text of the step alone, and this option has no other effect.
                options.put("consistency", translator.fingerprint(step, from, options.getOrDefault("source", ".")));
                write(options);
            }
            case "cache" -> {
                // Only one step of a deployment runs at a time.
                options.remove("sharing");
                write(options);
            }
            case "tmpfs" -> {
                // It goes last, because the last size holds.
                String own = options.remove("tmpfs-size");
                options.put("tmpfs-size", Optional.ofNullable(options.remove("size")).or(() -> Optional.ofNullable(own))
                        .filter(POSITIVE_SIZE.asMatchPredicate()).orElse(memoryMib + "m"));
                write(options);
            }
            case "secret" -> addSecret(options);
            default -> throw step.refusal("a mount has the type bind, cache, tmpfs or secret; pass a key for SSH as a secret");
        }
    }

    private void addSecret(Map<String, String> options) throws PackingException {
        String target = options.getOrDefault("target", "");
        String id = options.getOrDefault("id", options.getOrDefault("source", target.substring(target.lastIndexOf('/') + 1)));
        Optional<String> name = secrets.contains(id) ? Optional.of(id)
                : secrets.stream().filter(one -> asVariable(one).equals(asVariable(id))).sorted().findFirst();
        if (name.isEmpty()) {
            String lack = "build has no secret " + ImageException.quote(id) + "; give it with --build-secret " + asVariable(id)
                    + "=SECRET";
            if (Boolean.parseBoolean(options.get("required"))) {
                throw step.refusal("the " + lack);
            }
            notes.add("The " + lack + ".");
            return;
        }
        options.put("id", name.get());
        options.putIfAbsent("target", "/run/secrets/" + id);
        if (options.containsKey("env")) {
            if (step.execForm().isPresent() || !options.get("env").matches("[a-zA-Z_]\\w*")) {
                throw step.refusal("a secret with env= needs the name of a variable, and a command without brackets");
            }
            options.putIfAbsent("mode", "0444");
            exports.append("export " + options.get("env") + "=\"$(cat " + DockerfileWords.quote(options.get("target")) + ")\"; ");
        }
        options.keySet().removeAll(Set.of("env", "required", "source"));
        write(options);
    }

    private static String asVariable(String id) {
        return id.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
    }

    private void write(Map<String, String> options) {
        StringJoiner joined = new StringJoiner(",");
        options.forEach((key, value) -> joined.add(switch (key) {
            case "ro" -> Boolean.parseBoolean(value) ? "ro" : "rw";
            case "rw" -> Boolean.parseBoolean(value) ? "rw" : "ro";
            default -> key + "=" + (value.contains(" ") ? '"' + value + '"' : value);
        }));
        flags.add("--mount=" + joined);
    }
}
