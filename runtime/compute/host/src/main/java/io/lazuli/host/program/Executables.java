package io.lazuli.host.program;

import io.lazuli.host.packages.PackageFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds programs in the package and on the machine; blocks. */
final class Executables {

    private static final Pattern SHEBANG = Pattern.compile("#![ \\t]*([^\\s\\x00]+)\\s");
    private static final int MAX_SHEBANG_BYTES = 256;

    private Executables() {}

    /**
     * @param searchPath as in {@code PATH}; it is searched after the working directory for a name without a slash
     * @param visible whether the program will see a file
     * @return a path that holds in the working directory
     * @throws FileNotFoundException with a sentence for the user
     */
    static String locate(String program, RunFiles files, String searchPath, Predicate<Path> visible) throws IOException {
        String path = program.contains("/") ? program : search(program, files::find, ".:" + searchPath).orElseThrow(
                () -> new FileNotFoundException("'" + program + "' was not found in the package or on the PATH of this node"));
        Path file = files.find(path);
        if (files.isInVolume(file)) {
            // Its links and pipes are the program's own, so the node does not open it.
            return path;
        }
        if (!visible.test(file)) {
            throw new FileNotFoundException("'" + program + "' was not found in its sandbox");
        }
        if (!isExecutable(file)) {
            throw new FileNotFoundException(
                    "'" + program + (Files.exists(file) ? "' is not an executable file" : "' was not found on this node"));
        }
        if (Files.isReadable(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                Matcher shebang = SHEBANG.matcher(new String(in.readNBytes(MAX_SHEBANG_BYTES), StandardCharsets.UTF_8));
                if (shebang.lookingAt() && !files.isInVolume(files.find(shebang.group(1)))
                        && !visible.and(Executables::isExecutable).test(files.find(shebang.group(1)))) {
                    throw new FileNotFoundException(
                            "the interpreter " + shebang.group(1) + " of '" + program + "' was not found on this node");
                }
            }
        }
        return path;
    }

    /** Leaves the search of the {@code PATH} to a shell, whose profile may change it. */
    static String forShell(String program, RunFiles files) {
        return program.contains("/") ? program : search(program, files::find, ".").orElse(program);
    }

    /** Whether the machine has a program. @param program a name or an absolute path */
    static boolean exists(String program, String searchPath, Predicate<Path> visible) {
        Stream<String> paths = program.startsWith("/") ? Stream.of(program)
                : Arrays.stream(searchPath.split(":")).filter(one -> one.startsWith("/")).map(one -> one + "/" + program);
        return paths.map(path -> PackageFiles.resolve(Path.of("/"), path)).anyMatch(visible.and(Executables::isExecutable));
    }

    static Optional<String> search(String name, Path workDirectory, String searchPath) {
        return search(name, path -> PackageFiles.resolve(workDirectory, path), searchPath);
    }

    private static Optional<String> search(String name, Function<String, Path> files, String searchPath) {
        return Arrays.stream(searchPath.split(":")).filter(directory -> !directory.isEmpty())
                .map(directory -> directory + "/" + name)
                .filter(path -> isExecutable(files.apply(path))).findFirst();
    }

    private static boolean isExecutable(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }
}
