package io.lazuli.packing;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A package that is ready to be sent or stored.
 *
 * @param made whether the file is not the one that was given; closing deletes it then
 * @param ofFolder whether it is a {@link PackedZip}
 * @param found what completes "Found ..." for people; empty if the file is of no known kind, so that a node will refuse it
 * @param notes sentences for people
 * @param leftOutEnv whether a file with variables has stayed out
 */
public record Packed(Path file, boolean made, boolean ofFolder, Optional<String> found, List<String> notes, boolean leftOutEnv)
        implements Closeable {

    /** What was found, and the notes. */
    public List<String> sentences() {
        return Stream.concat(found.map(what -> "Found " + what + ".").stream(), notes.stream()).toList();
    }

    /** The same without the hints at options, which are news only once. */
    public List<String> sentencesWithoutHints() {
        return sentences().stream().filter(sentence -> !sentence.equals(Procfile.PLAIN_NOTE)).toList();
    }

    @Override
    public void close() throws IOException {
        if (made) {
            Files.deleteIfExists(file);
        }
    }
}
