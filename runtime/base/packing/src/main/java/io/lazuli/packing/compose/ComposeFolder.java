package io.lazuli.packing.compose;

import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The folder of a compose file, and the variables that its values see. Methods block. */
final class ComposeFolder {

    private static final int MAX_FILE_BYTES = 1 << 20;

    private final Path file;
    private final Map<String, String> variables;
    private final DeployTarget target;
    private final Set<String> namesInEnvFiles = new HashSet<>();
    private final GeneratedVariables generated = new GeneratedVariables();
    private final Diagnostics diagnostics = new Diagnostics();
    private final ReadingBudget budget = new ReadingBudget();
    private Template template = Template.NONE;
    private boolean replacesEnvFile;
    private boolean providesEnvFile;
    private String text = "";

    /** @param environment of the caller; it goes before the file {@code .env} */
    ComposeFolder(Path file, Map<String, String> environment, DeployTarget target) {
        this.file = file;
        this.target = target;
        this.variables = new HashMap<>(environment);
    }

    /** @param given the files that replace {@code .env}; a later one goes before an earlier one */
    void readVariables(List<Path> given) {
        replacesEnvFile = !given.isEmpty();
        Map<String, String> environment = Map.copyOf(variables);
        for (Path each : given.isEmpty() ? Stream.of(file.resolveSibling(".env")).filter(Files::isRegularFile).toList() : given) {
            Map<String, String> read =
                    readVariables(each, new SourceLine(each.toString(), 1), false, environment, variables);
            namesInEnvFiles.addAll(read.keySet());
            variables.putAll(read);
            variables.putAll(environment);
        }
    }

    /** As {@link DotEnv#parse}. */
    Map<String, String> readVariables(
            Path path, SourceLine namedAt, boolean raw, Map<String, String> outer, Map<String, String> earlier) {
        String content = read(path, namedAt);
        budget.charge(content.length() + outer.size());
        return DotEnv.parse(path.toString(), content, raw, outer, earlier, diagnostics, budget);
    }

    /** From now on {@code env_file: .env} has these variables too, and all with the values that the template has given them. */
    void provideEnvFile(Set<String> names) {
        namesInEnvFiles.addAll(names);
        providesEnvFile = true;
    }

    /** The variables of an {@code env_file}, if the template stands for that file. */
    Optional<Map<String, String>> providedEnvFile(Path path) {
        if (!providesEnvFile || !path.toAbsolutePath().normalize().equals(directory().resolve(".env"))
                || (replacesEnvFile && template.hasCoolifySyntax() && Files.exists(path))) {
            return Optional.empty();
        }
        Map<String, String> values = new TreeMap<>();
        namesInEnvFiles.forEach(name -> values.put(name, variable(name)));
        return Optional.of(values);
    }

    Set<String> namesInEnvFiles() {
        return namesInEnvFiles;
    }

    /** Reads the compose file itself. */
    String readText(SourceLine first) {
        text = read(file, first);
        return text;
    }

    String text() {
        return text;
    }

    DeployTarget target() {
        return target;
    }

    /** The name of the deployment. If no cloud is asked, it may only be like it. */
    String deployment() {
        return target.name().orElseGet(() ->
                variables.get(ComposeFile.PROJECT_NAME).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-"));
    }

    Template template() {
        return template;
    }

    void useTemplate(Template found) {
        template = found;
    }

    GeneratedVariables generated() {
        return generated;
    }

    /** Returns the text, which is for a key that is stored in clear. */
    String withoutGeneratedValue(String value, SourceLine line) {
        if (!generated.keysIn(value).isEmpty()) {
            throw line.refusal("a generated value is a secret, so only settings, commands and inline files can have it");
        }
        return value;
    }

    /** It is null if the variable is not set. */
    String variable(String name) {
        String value = variables.get(name);
        budget.charge(value == null ? 0 : value.length());
        return value;
    }

    ReadingBudget budget() {
        return budget;
    }

    Path directory() {
        return file.toAbsolutePath().normalize().getParent();
    }

    Path resolve(String path, SourceLine line) {
        try {
            return file.resolveSibling(path).normalize();
        } catch (InvalidPathException e) {
            throw line.refusal("this is no valid path: " + e.getReason());
        }
    }

    Map<String, String> variables() {
        return variables;
    }

    Diagnostics diagnostics() {
        return diagnostics;
    }

    /** Returns the text without a byte order mark, and with line feeds. */
    static String read(Path file, SourceLine namedAt) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            String text = TextEncoding.decode(bytes);
            if (bytes.length > MAX_FILE_BYTES || text.indexOf(0) >= 0) {
                throw namedAt.refusal(file + " must be text of at most " + MAX_FILE_BYTES + " bytes");
            }
            return text.replace("\r\n", "\n");
        } catch (IOException e) {
            throw namedAt.refusal(file + " does not exist or cannot be read; create it, or correct the path");
        }
    }
}
