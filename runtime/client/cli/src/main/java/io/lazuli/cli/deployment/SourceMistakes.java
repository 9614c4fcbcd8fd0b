package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.packing.SourceFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Explains a source of a deploy that does not exist, or that is only one file of an application. */
final class SourceMistakes {

    private static final int MAX_NAMES_COMPARED = 2_000;
    /** A node explains what is wrong with such a file. */
    private static final Pattern ARCHIVE = Pattern.compile("(?i).*\\.([jwe]ar|zip|tar|t?gz)");

    private SourceMistakes() {}

    /** For a name that is no file, no folder and no sample. */
    static CliException missing(String named) {
        Path path = Path.of(named);
        boolean maybeSample = !named.contains("/");
        List<String> known = Stream.concat(namesBeside(path).stream(),
                maybeSample ? Stream.of(SampleFiles.names().split(", ")) : Stream.empty()).toList();
        Optional<String> meant = Spelling.nearest(Objects.toString(path.getFileName(), ""), known)
                .map(name -> path.resolveSibling(name).toString());
        String problem = "there is no folder" + (maybeSample ? ", file or sample '" : " or file '") + named + "'";
        if (named.contains(":")) {
            return new CliException(problem + "; for an image of a registry write --image " + named);
        }
        return new CliException(problem + (meant.isPresent() ? Spelling.hint(meant)
                : maybeSample ? "; samples: " + SampleFiles.names() : ""));
    }

    private static List<String> namesBeside(Path path) {
        try (Stream<Path> entries = Files.list(Objects.requireNonNullElse(path.getParent(), Path.of(".")))) {
            return entries.limit(MAX_NAMES_COMPARED).map(entry -> entry.getFileName().toString()).toList();
        } catch (IOException | UncheckedIOException noSuggestion) {
            return List.of();
        }
    }

    /** Refuses a file such as a Dockerfile or a script. Compose files and tar files must have been ruled out. */
    static void refuseSingleFile(String named) throws IOException {
        Path file = Path.of(named);
        if (!Files.isRegularFile(file) || ARCHIVE.matcher(named).matches() || isZip(file)) {
            return;
        }
        String name = file.getFileName().toString();
        String command = "'lazuli deploy " + Objects.toString(file.getParent(), ".");
        if (name.matches("(?i).*(docker|container)file.*")) {
            throw new CliException("a Dockerfile is deployed with its folder: write " + command
                    + (name.equals(SourceFolder.DOCKERFILE) ? " --build'" : " --dockerfile " + name + "'"));
        }
        throw new CliException("'" + named + "' is no jar, WAR, zip, tar.gz or compose file; to deploy the folder that it is in, "
                + "write " + command + "'");
    }

    private static boolean isZip(Path file) throws IOException {
        try {
            new ZipFile(file.toFile()).close();
            return true;
        } catch (ZipException other) {
            return false;
        }
    }
}
