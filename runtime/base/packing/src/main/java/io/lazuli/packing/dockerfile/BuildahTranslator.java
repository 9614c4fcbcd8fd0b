package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes one {@link BuildahScript}. It uses only what buildah 1.28 knows, so all versions take the same path. */
final class BuildahTranslator {

    /** Flags that cannot be translated, with the minor version of buildah that has brought them. */
    private static final Map<String, Integer> LATER_FLAGS = Map.of("--checksum", 33, "--exclude", 38, "--parents", 40);
    private static final int SHORT_DIGEST_CHARS = 16;
    private static final int MAX_TEXT_CHARS = 2 * Dockerfile.MAX_BYTES;

    private final Dockerfile file;
    private final DockerfileWords words;
    private final BuildahInputs inputs;
    private final MaskedArguments masked;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> documents = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<Integer, StageScope> scopes = new HashMap<>();
    private StageScope scope = new StageScope();
    /** Where the present stage begins in the text. */
    private int stageStart;
    private boolean needsTools;

    BuildahTranslator(Dockerfile file, BuildahInputs inputs) {
        this.file = file;
        this.words = file.words();
        this.inputs = inputs;
        this.masked = new MaskedArguments(file.arguments());
    }

    BuildahScript translate() throws PackingException, IOException {
        write("# escape=" + words.escape());
        // An ARG of a stage that has no default takes the value from here.
        for (Map.Entry<String, String> argument : masked.given().entrySet()) {
            declareMasked(argument.getKey(), argument.getValue());
        }
        declare(file.globals().keySet().stream()
                .filter(name -> file.declares(name) && !masked.given().containsKey(name)).toList(), file.globals());
        for (Dockerfile.Stage stage : file.neededStages()) {
            begin(stage);
            for (Instruction step : stage.steps()) {
                translate(step);
            }
            if (file.isMounted(stage)) {
                // A mount of a stage lacks its last step if that comes from the cache.
                write("ARG END_OF_STAGE=1");
            }
        }
        inputs.secrets().stream().filter(file::declares).forEach(name -> notes.add(name + " is a secret, which no ARG gets;"
                + " write RUN --mount=type=secret,id=" + name + ",env=" + name + " before the command that needs it."));
        return new BuildahScript(text.toString(), documents, masked.carriers(), scope.volumes, List.copyOf(scope.ports),
                List.copyOf(notes), needsTools);
    }

    private void begin(Dockerfile.Stage stage) throws PackingException {
        Dockerfile.Origin base = file.baseOf(stage);
        scope = switch (base) {
            case Dockerfile.Scratch none -> new StageScope();
            case Dockerfile.Image image -> StageScope.of(inputs.images().get(image.reference()).config());
            case Dockerfile.Stage earlier -> scopes.get(earlier.index()).copy();
        };
        scope.checkLimits(stage.from());
        scopes.put(stage.index(), scope);
        stageStart = text.length();
        write("FROM " + nameOf(base) + " AS " + nameOf(stage));
        declare(scope.arguments, scope.variables);
        if (stage.steps().stream().anyMatch(step -> step.keyword().equals("RUN"))) {
            declare(inputs.implicitArguments(), Map.of());
            declare(masked.predefined(), Map.of());
        }
    }

    /** The log shows these lines, so they leave out the values that buildah is given, and those that contain a masked one. */
    private void declare(Collection<String> names, Map<String, String> values) throws PackingException {
        List<String> plain = new ArrayList<>();
        for (String name : names.stream().sorted().toList()) {
            if (file.arguments().containsKey(name) || !values.containsKey(name)) {
                plain.add(name);
            } else if (masked.occurIn(values.get(name))) {
                declareMasked(name, values.get(name));
            } else {
                plain.add(name + "=" + DockerfileWords.quote(values.get(name)));
            }
        }
        if (!plain.isEmpty()) {
            write("ARG " + String.join(" ", plain));
        }
    }

    private void declareMasked(String name, String value) throws PackingException {
        for (String line : masked.declare(name, value)) {
            write(line);
        }
    }

    /** A default would go before the value that the top of the file gives. */
    private String withoutMaskedDefaults(Instruction arg) {
        return words.of(arg).stream()
                .map(word -> Optional.of(word.split("=", 2)[0]).filter(masked.given()::containsKey).orElse(word))
                .collect(Collectors.joining(" "));
    }

    private void translate(Instruction step) throws PackingException, IOException {
        track(step);
        scope.checkLimits(step);
        switch (step.keyword()) {
            case "VOLUME" -> { }
            case "ARG" -> write(step.textWith(step.flags(), withoutMaskedDefaults(step)));
            case "RUN" -> run(step);
            case "ADD", "COPY" -> copy(step);
            default -> write(step.textWith(step.flagsWithout("--start-interval"), step.arguments()));
        }
    }

    private void track(Instruction step) throws PackingException {
        switch (step.keyword()) {
            case "ARG" -> file.valuesOf(step, scope.variables).forEach(scope::setArgument);
            case "ENV" -> environment(step).forEach(scope::setEnvironment);
            case "EXPOSE" -> scope.expose(expand(step, step.arguments()));
            case "WORKDIR" -> scope.enter(expand(step, step.arguments()));
            case "VOLUME" -> {
                for (String word : step.execForm().orElse(words.of(step))) {
                    scope.volumes.add(ImageLock.normalized(expand(step, word)));
                }
            }
            default -> { }
        }
    }

    private Map<String, String> environment(Instruction step) throws PackingException {
        String first = words.of(step).getFirst();
        if (!first.contains("=")) {
            return Map.of(first, expand(step, step.arguments().substring(first.length()).strip()));
        }
        Map<String, String> values = new HashMap<>();
        for (String word : words.of(step)) {
            String[] pair = expand(step, word).split("=", 2);
            if (pair.length < 2) {
                throw step.refusal("write ENV NAME=VALUE, with quotes around a value that has blanks");
            }
            values.put(pair[0], pair[1]);
        }
        return values;
    }

    private void run(Instruction step) throws PackingException, IOException {
        if (step.flags().contains("--security=insecure") || !step.flagsWithout("--mount", "--network", "--security").isEmpty()) {
            throw step.refusal("RUN takes only --mount and --network, because a build gets no devices or further rights");
        } else if (step.flags().contains("--network=none")) {
            notes.add("--network=none is ignored: all steps have the network of the build.");
        }
        RunMounts mounts = new RunMounts(this, step, scope, inputs);
        for (String mount : step.flagValues("--mount")) {
            mounts.add(mount);
        }
        notes.addAll(mounts.notes);
        write(step.textWith(mounts.flags, mounts.exports + (step.documents().isEmpty() ? step.arguments() : script(step))));
    }

    /** The stage's own shell reads the file. Its name has its digest, so the cache notices a change. */
    private String script(Instruction step) {
        boolean alone = step.arguments().equals(step.documents().getFirst().marker());
        String script = alone ? step.documents().getFirst().content() : step.arguments() + "\n"
                + step.documents().stream().map(one -> one.content() + one.name() + "\n").collect(Collectors.joining());
        String path = BuildahScript.SCRIPTS + shortDigest(script);
        documents.put(path, script);
        return (script.startsWith("#!") ? "" : ". ") + BuildahScript.DOCUMENTS + "/" + path;
    }

    private void copy(Instruction step) throws PackingException, IOException {
        // --link only changes what the cache can reuse.
        List<String> flags = step.flagsWithout("--link", "--from");
        for (String flag : flags) {
            String name = flag.split("=", 2)[0];
            if (LATER_FLAGS.getOrDefault(name, 0) > inputs.minorVersion()) {
                throw step.refusal(name + " needs buildah 1." + LATER_FLAGS.get(name) + ", and the node has 1."
                        + inputs.minorVersion() + "; do without it, or have buildah upgraded");
            }
        }
        if (step.keyword().equals("ADD") && words.of(step).getFirst().matches("(git@|git://|https?://.*\\.git(#|$)).*")) {
            throw step.refusal("ADD cannot fetch a Git repository here; write RUN git clone");
        }
        CopyTranslator copy = new CopyTranslator(this, step, inputs);
        Optional<CopyStep> result = copy.translate(step.documents().isEmpty() ? ofFiles(step, flags) : ofDocuments(step, flags));
        notes.addAll(copy.notes);
        for (String line : copy.earlierStage) {
            insert(stageStart, line);
            stageStart += line.length() + 1;
            needsTools = true;
        }
        if (result.isPresent()) {
            write(result.get().text());
        }
    }

    private CopyStep ofFiles(Instruction step, List<String> flags) throws PackingException {
        List<String> paths = step.execForm().orElse(words.of(step));
        if (paths.size() < 2) {
            throw step.refusal("write " + step.keyword() + " SOURCE DESTINATION");
        }
        List<String> from = step.flagValues("--from");
        return new CopyStep(step.keyword(), flags, from.isEmpty() ? "" : nameOf(step, from.getLast()),
                paths.subList(0, paths.size() - 1), paths.getLast(), step.execForm().isPresent());
    }

    private CopyStep ofDocuments(Instruction step, List<String> flags) throws PackingException {
        String destination = words.of(step).getLast();
        String markers = step.documents().stream().map(one -> one.marker() + " ").collect(Collectors.joining());
        if (!String.join(" ", words.of(step)).equals(markers + destination)
                || !step.documents().stream().allMatch(one -> one.name().matches("\\.?\\w[\\w.-]{0,99}"))) {
            throw step.refusal("write COPY <<NAME DESTINATION, and copy other files in a step of their own");
        }
        List<String> sources = new ArrayList<>();
        for (Instruction.HereDocument one : step.documents()) {
            String content = one.expands() ? words.expandDocument(step, one.content(), scope.variables) : one.content();
            sources.add(shortDigest(content) + "/" + one.name());
            documents.put(sources.getLast(), content);
        }
        return new CopyStep("COPY", flags, BuildahScript.DOCUMENTS_CONTEXT, sources, destination, false);
    }

    String expand(Instruction step, String word) throws PackingException {
        return words.expand(step, word, scope.variables);
    }

    /** What buildah calls the stage or image. */
    String nameOf(Instruction step, String from) throws PackingException {
        return nameOf(file.sourceOf(step, from));
    }

    private String nameOf(Dockerfile.Origin origin) {
        return switch (origin) {
            case Dockerfile.Scratch none -> "scratch";
            case Dockerfile.Image image -> inputs.images().get(image.reference()).id();
            case Dockerfile.Stage stage -> (stage.name().isEmpty() ? "stage" : stage.name()) + "." + stage.index();
        };
    }

    /** It changes with the files of a bind mount. Those of a stage may depend on all that the build has been given so far. */
    String fingerprint(Instruction step, Optional<String> from, String source) throws PackingException, IOException {
        if (from.isEmpty()) {
            return shortDigest(inputs.context().digestOf(source));
        }
        return file.sourceOf(step, from.get()) instanceof Dockerfile.Stage
                ? shortDigest(text + inputs.context().digestOf(".") + file.arguments()) : "image";
    }

    private static String shortDigest(String content) {
        return Digests.hex(Digests.of(content.getBytes(StandardCharsets.UTF_8))).substring(0, SHORT_DIGEST_CHARS);
    }

    private void write(String line) throws PackingException {
        insert(text.length(), line);
    }

    private void insert(int position, String line) throws PackingException {
        if (line.contains("\n") || text.insert(position, line + "\n").length() > MAX_TEXT_CHARS) {
            throw new PackingException("a variable in a mount or in the default of an ARG has a line break, or is too long");
        }
    }
}
