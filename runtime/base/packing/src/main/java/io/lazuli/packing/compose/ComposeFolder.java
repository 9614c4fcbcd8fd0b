package io.lazuli.packing.compose;

import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The folder of a compose file, and the variables that its values see. Methods block. */
final class ComposeFolder {

    private static final int MAX_FILE_BYTES = 1 << 20;

    private final Path file;
    private final Map<String, String> variables;
    private final Diagnostics diagnostics = new Diagnostics();
    private final ReadingBudget budget = new ReadingBudget();

    /** @param environment of the caller; it goes before the file {@code .env} */
    ComposeFolder(Path file, Map<String, String> environment) {
        this.file = file;
        this.variables = new HashMap<>(environment);
    }

    /** @param given the files that replace {@code .env}; a later one goes before an earlier one */
    void readVariables(List<Path> given) {
        Map<String, String> environment = Map.copyOf(variables);
        for (Path each : given.isEmpty() ? Stream.of(file.resolveSibling(".env")).filter(Files::isRegularFile).toList() : given) {
            variables.putAll(readVariables(each, new SourceLine(each.toString(), 1), false, variables));
            variables.putAll(environment);
        }
    }

    /** As {@link DotEnv#parse}. */
    Map<String, String> readVariables(Path path, SourceLine namedAt, boolean raw, Map<String, String> outer) {
        String text = read(path, namedAt);
        budget.charge(text.length() + outer.size());
        return DotEnv.parse(path.toString(), text, raw, outer, diagnostics, budget);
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
