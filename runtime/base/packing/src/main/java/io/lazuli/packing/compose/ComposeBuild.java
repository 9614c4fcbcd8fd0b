package io.lazuli.packing.compose;

import io.lazuli.packing.SourceFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The key {@code build} of a service.
 *
 * @param dockerfile its path from the context
 * @param inline the text that stands for that file
 * @param stage empty for the last one
 */
public record ComposeBuild(Path context, String dockerfile, Optional<String> inline, String stage, Map<String, String> args) {

    private static final Pattern REMOTE = Pattern.compile("(\\w+://|git@|github\\.com/).*");

    static ComposeBuild read(YamlValue build) {
        if (build.isMapping()) {
            build.forEachKey(ComposeBuild::check);
        }
        String named = build.isMapping() ? text(build, "context").orElse(".") : build.text();
        Path context = build.folder().resolve(named, build.line()).toAbsolutePath().normalize();
        if (!Files.isDirectory(context)) {
            throw build.refusal(REMOTE.matcher(named).matches() ? "takes no address; clone it, and name the folder"
                    : "names " + named + ", which is no folder");
        }
        Optional<String> inline = text(build, "dockerfile_inline");
        Optional<String> given = text(build, "dockerfile");
        if (inline.isPresent() && given.isPresent()) {
            throw build.refusal("takes either 'dockerfile' or 'dockerfile_inline'");
        }
        String dockerfile = given.orElse(SourceFolder.DOCKERFILE);
        if (inline.isEmpty() && (dockerfile.contains("\0") || !Files.isRegularFile(context.resolve(dockerfile)))) {
            throw build.refusal("finds no " + dockerfile + " in " + named + "; add one, or name an 'image' instead");
        }
        return new ComposeBuild(context, dockerfile, inline, text(build, "target").orElse(""),
                get(build, "args").map(ComposeBuild::args).orElse(Map.of()));
    }

    private static void check(YamlValue entry) {
        switch (entry.key()) {
            case "context", "dockerfile", "dockerfile_inline", "target", "args" -> { }
            case "secrets" -> entry.ignore("give each with --build-secret ID=SECRET");
            case "no_cache" -> entry.ignore("deploy with --no-cache");
            case "platforms" -> entry.ignore("the image is for the processor of the node that builds it");
            case "cache_from", "cache_to", "isolation", "labels", "network", "provenance", "pull", "sbom", "shm_size", "tags",
                    "ulimits" -> entry.ignore("");
            case "privileged", "extra_hosts" -> UnsupportedKeys.report(entry);
            case "additional_contexts", "entitlements", "ssh" ->
                    entry.refuse("cannot be honoured: a build has only its context and its secrets");
            default -> entry.refuse("is no key of 'build'; remove it, or check its indentation");
        }
    }

    /** One without a value gets the caller's variable of its name, if there is one. */
    private static Map<String, String> args(YamlValue all) {
        Map<String, String> args = new TreeMap<>();
        all.forEach(entry -> {
            String[] parts = (all.isMapping() ? entry.key() + (entry.isNull() ? "" : "=" + entry.text()) : entry.text())
                    .split("=", 2);
            args.compute(parts[0], (name, before) -> parts.length == 2 ? parts[1] : all.folder().variables().get(name));
            all.folder().withoutGeneratedValue(args.getOrDefault(parts[0], ""), entry.line());
        });
        return args;
    }

    private static Optional<YamlValue> get(YamlValue build, String key) {
        return build.isMapping() ? build.get(key) : Optional.empty();
    }

    private static Optional<String> text(YamlValue build, String key) {
        return get(build, key).map(YamlValue::text).filter(text -> !text.isEmpty());
    }
}
