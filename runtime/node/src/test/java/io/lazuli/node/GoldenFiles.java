package io.lazuli.node;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.node.CompiledClass.Member;
import io.lazuli.node.StoredTypes.Use;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares stored types with their golden files. A file has a line for each field or constant, and then samples of JSON. All
 * samples must stay readable, and the last one has each present field.
 *
 * @param write whether to add to the files what they lack. Nothing is ever taken away
 */
record GoldenFiles(Path directory, boolean write) {

    static final String EXEMPTIONS = "stored-forms-exempt.txt";
    private static final String WRITE = "mvn -pl runtime/node -am test -Dtest=StoredFormsTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dlazuli.golden=write";
    private static final String KEEP = "Clouds and backups have that form. Undo the change; @JsonProperty keeps a stored name."
            + " A new form needs a format level, and code that reads the old one";
    private static final String SAMPLE = "sample ";
    private static final String MEND = "End its golden file with a line '" + SAMPLE + "JSON' whose values it accepts and keeps";

    /** Each tells what to do. */
    List<String> problems(StoredTypes types) throws IOException, ReflectiveOperationException {
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, Use> use : types.uses().entrySet()) {
            problem(Class.forName(use.getKey()), use.getValue()).map(text -> use.getKey() + " " + text).ifPresent(problems::add);
        }
        types.unresolved().forEach(method -> problems.add(method + " decodes a class that cannot be told."
                + " Pass a literal such as Volume.class, or give the reason in " + EXEMPTIONS));
        types.needlessExemptions().forEach(name -> problems.add(name + " is not found. Remove it from " + EXEMPTIONS));
        Set<Path> expected = types.uses().keySet().stream().map(this::fileOf).collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> !expected.contains(file)).sorted().forEach(file -> problems.add(file.getFileName()
                    + " pins a type that nothing reads. Rename the file with its class, or else keep reading what is stored"));
        }
        return problems;
    }

    private Optional<String> problem(Class<?> type, Use use) throws IOException, ReflectiveOperationException {
        Path file = fileOf(type.getName());
        List<String> pinned = Files.exists(file) ? Files.readAllLines(file) : List.of();
        List<String> present;
        try {
            present = type.isEnum() ? constants(type, use) : jsonLines(type, use, pinned);
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
        List<String> lost = pinned.stream().filter(line -> !present.contains(line)).toList();
        if (!lost.isEmpty()) {
            return Optional.of("no longer has " + lost + ". " + KEEP);
        }
        List<String> added = present.stream().filter(line -> !pinned.contains(line)).toList();
        if (added.isEmpty()) {
            return Optional.empty();
        } else if (write) {
            Files.write(file, present);
            return Optional.empty();
        }
        return Optional.of(pinned.isEmpty()
                ? "has no golden file, but " + use.methods().first() + " goes by its Java names. If it is never stored, give the"
                        + " reason in " + EXEMPTIONS + ". Otherwise run: " + WRITE
                : "has the new " + added + ". Older nodes must not meet that before a new format level. Then run: " + WRITE);
    }

    private static List<String> constants(Class<?> type, Use use) {
        return Stream.of(type.getEnumConstants()).map(constant -> (Enum<?>) constant)
                .map(constant -> constant.name() + (use.byOrdinal() ? " " + constant.ordinal() : "")).toList();
    }

    /** The fields, the pinned samples, and a new sample if the last one lacks something. */
    private static List<String> jsonLines(Class<?> type, Use use, List<String> pinned)
            throws IOException, ReflectiveOperationException {
        if (use.mappers().size() != 1) {
            throw new IOException("must be read by one mapper in a static field, but " + use.methods() + " use " + use.mappers());
        }
        List<String> samples = pinned.stream().filter(line -> line.startsWith(SAMPLE))
                .map(line -> line.substring(SAMPLE.length())).toList();
        Optional<String> last = samples.stream().reduce((earlier, later) -> later);
        JsonForm form = new JsonForm(mapper(use.mappers().iterator().next()), type, last);
        List<String> lines = new ArrayList<>(form.fields());
        if (!pinned.stream().allMatch(line -> line.startsWith(SAMPLE) || lines.contains(line))) {
            // The lost fields tell more than the samples that have them.
            return Stream.concat(lines.stream(), samples.stream().map(sample -> SAMPLE + sample)).toList();
        }
        String advice = samples.size() == pinned.size() ? MEND : KEEP;
        for (String sample : samples) {
            String written = rewritten(form, sample, advice);
            if (!JsonForm.holds(written, sample)) {
                throw new IOException("turns " + sample + " into " + written + ". " + advice);
            }
            lines.add(SAMPLE + sample);
        }
        String next = rewritten(form, form.sample(), MEND);
        if (last.isEmpty() || !JsonForm.holds(last.get(), next)) {
            lines.add(SAMPLE + next);
        }
        return lines;
    }

    private static String rewritten(JsonForm form, String sample, String advice) throws IOException {
        try {
            return form.rewritten(sample);
        } catch (IOException e) {
            String reason = e.getMessage().lines().findFirst().orElse("");
            throw new IOException("cannot read " + sample + ": " + reason + ". " + advice, e);
        }
    }

    private static ObjectMapper mapper(Member member) throws ReflectiveOperationException {
        Field field = Class.forName(member.owner()).getDeclaredField(member.name());
        field.setAccessible(true);
        return (ObjectMapper) field.get(null);
    }

    private Path fileOf(String type) {
        return directory.resolve(type.replace("io.lazuli.", "").replace('$', '.') + ".txt");
    }
}
