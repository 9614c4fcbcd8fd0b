package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.Architectures;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The stages and images that one target of a Dockerfile needs. For one thread. */
public final class Dockerfile {

    public static final int MAX_BYTES = 256 << 10;

    private static final int MAX_STAGES = 128;
    private static final int MAX_IMAGES = 32;

    /** What {@code FROM}, {@code COPY --from} or a mount names. */
    sealed interface Origin {}

    record Scratch() implements Origin {}

    record Image(String reference) implements Origin {}

    /** @param name in lower case; may be empty */
    record Stage(int index, String name, Instruction from, List<Instruction> steps) implements Origin {}

    private final DockerfileWords words;
    private final Map<String, String> arguments;
    private final String platform;
    private final Map<String, String> globals = new TreeMap<>();
    private final Set<String> declared = new TreeSet<>();
    private final List<Stage> stages = new ArrayList<>();
    /** By their indexes; each comes after those that it needs. */
    private final Map<Integer, Stage> needed = new LinkedHashMap<>();
    private final Set<Integer> begun = new HashSet<>();
    private final Set<Integer> mounted = new HashSet<>();
    private final Set<String> images = new LinkedHashSet<>();

    /**
     * @param target the name of a stage; empty for the last
     * @param arguments the values for {@code ARG}
     * @param architecture of the node, as OCI names it
     */
    public Dockerfile(String text, String target, Map<String, String> arguments, String architecture) throws PackingException {
        DockerfileParser parser = new DockerfileParser(text);
        this.words = new DockerfileWords(parser.escape());
        this.arguments = new TreeMap<>(arguments);
        this.platform = "linux/" + architecture;
        for (String side : List.of("BUILD", "TARGET")) {
            globals.putAll(Map.of(side + "PLATFORM", platform, side + "OS", "linux", side + "ARCH", architecture,
                    side + "VARIANT", ""));
        }
        for (Instruction instruction : parser.instructions()) {
            add(instruction);
        }
        if (stages.isEmpty()) {
            throw new PackingException("it has no FROM");
        }
        need(target.isEmpty() ? stages.getLast() : named(target, stages.size())
                .orElseThrow(() -> new PackingException("it has no stage " + ImageException.quote(target))));
    }

    private void add(Instruction instruction) throws PackingException {
        if (instruction.keyword().equals("ARG")) {
            words.of(instruction).forEach(word -> declared.add(word.split("=", 2)[0]));
        }
        if (instruction.keyword().equals("FROM")) {
            stages.add(new Stage(stages.size(), nameOf(instruction), instruction, new ArrayList<>()));
        } else if (!stages.isEmpty()) {
            stages.getLast().steps().add(instruction);
        } else if (instruction.keyword().equals("ARG")) {
            globals.putAll(valuesOf(instruction, globals));
        } else {
            throw instruction.refusal("only ARG may come before the first FROM");
        }
    }

    private String nameOf(Instruction from) throws PackingException {
        List<String> parts = words.of(from);
        boolean named = parts.size() == 3 && parts.get(1).equalsIgnoreCase("AS") && parts.get(2).matches("[a-zA-Z][\\w.-]*");
        if ((!named && parts.size() != 1) || !from.flagsWithout("--platform").isEmpty()) {
            throw from.refusal("write FROM [--platform=PLATFORM] IMAGE [AS NAME]");
        } else if (stages.size() == MAX_STAGES) {
            throw from.refusal("there are more than " + MAX_STAGES + " stages");
        }
        return named ? parts.get(2).toLowerCase(Locale.ROOT) : "";
    }

    /** The variables that an {@code ARG} sets. */
    Map<String, String> valuesOf(Instruction arg, Map<String, String> variables) throws PackingException {
        Map<String, String> values = new HashMap<>();
        for (String word : words.of(arg)) {
            String[] pair = word.split("=", 2);
            if (arguments.containsKey(pair[0])) {
                values.put(pair[0], arguments.get(pair[0]));
            } else if (pair.length == 2) {
                values.put(pair[0], words.expand(arg, pair[1], variables));
            } else if (globals.containsKey(pair[0])) {
                values.put(pair[0], globals.get(pair[0]));
            }
        }
        return values;
    }

    private void need(Origin origin) throws PackingException {
        if (origin instanceof Image image && images.add(image.reference()) && images.size() > MAX_IMAGES) {
            throw new PackingException("it needs more than " + MAX_IMAGES + " images");
        } else if (origin instanceof Stage stage && !needed.containsKey(stage.index())) {
            if (!begun.add(stage.index())) {
                throw stage.from().refusal("this stage needs its own result");
            }
            need(baseOf(stage));
            for (Instruction step : stage.steps()) {
                needSourcesOf(step);
            }
            needed.put(stage.index(), stage);
        }
    }

    private void needSourcesOf(Instruction step) throws PackingException {
        for (String word : step.flagValues("--from")) {
            need(sourceOf(step, word));
        }
        for (String mount : step.flagValues("--mount")) {
            Origin origin = sourceOf(step, RunMounts.options(mount).getOrDefault("from", "scratch"));
            need(origin);
            if (origin instanceof Stage stage) {
                mounted.add(stage.index());
            }
        }
    }

    Origin baseOf(Stage stage) throws PackingException {
        for (String word : stage.from().flagValues("--platform")) {
            String wanted = words.expand(stage.from(), word, globals);
            String architecture = Architectures.ofJvm(wanted.replaceFirst("^linux/?", "").split("/", 2)[0]);
            if (!architecture.isEmpty() && !platform.equals("linux/" + architecture)) {
                throw stage.from().refusal("the node builds for " + platform + ", not for " + ImageException.quote(wanted)
                        + "; remove --platform");
            }
        }
        return origin(stage.from(), words.of(stage.from()).getFirst(), stage.index());
    }

    Origin sourceOf(Instruction step, String word) throws PackingException {
        if (!word.matches("[0-9]{1,9}")) {
            return origin(step, word, stages.size());
        }
        return stages.stream().skip(Integer.parseInt(word)).findFirst()
                .orElseThrow(() -> step.refusal("there is no stage " + word));
    }

    private Origin origin(Instruction in, String word, int visibleStages) throws PackingException {
        String name = words.expand(in, word, globals);
        Optional<Stage> stage = named(name, visibleStages);
        if (stage.isPresent()) {
            return stage.get();
        }
        try {
            return name.equals("scratch") ? new Scratch() : new Image(ImageReference.parse(name).toString());
        } catch (ImageException e) {
            throw in.refusal(e.getMessage()
                    + (word.contains("$") ? "; its variables need an ARG before the first FROM, and a value" : ""));
        }
    }

    private Optional<Stage> named(String name, int visibleStages) {
        return stages.subList(0, visibleStages).reversed().stream()
                .filter(stage -> !name.isEmpty() && stage.name().equalsIgnoreCase(name)).findFirst();
    }

    /** The full references of the images that the target needs. */
    public List<String> images() {
        return List.copyOf(images);
    }

    /** The one of them whose layers are part of the result. */
    public Optional<String> baseImage() throws PackingException {
        Origin origin = neededStages().getLast();
        while (origin instanceof Stage stage) {
            origin = baseOf(stage);
        }
        return origin instanceof Image image ? Optional.of(image.reference()) : Optional.empty();
    }

    /** Whether any {@code ARG} has this name. */
    public boolean declares(String name) {
        return declared.contains(name);
    }

    public Map<String, String> arguments() {
        return arguments;
    }

    List<Stage> neededStages() {
        return List.copyOf(needed.values());
    }

    boolean isMounted(Stage stage) {
        return mounted.contains(stage.index());
    }

    Map<String, String> globals() {
        return globals;
    }

    DockerfileWords words() {
        return words;
    }
}
