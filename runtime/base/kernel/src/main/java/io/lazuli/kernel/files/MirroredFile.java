package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file of one word that cannot be learned from elsewhere, with a copy that has a checksum: {@code NAME.copy}. The file itself
 * keeps the form that all versions read. A sound copy is believed before the file, and is written before it.
 *
 * @param plain what the file holds; empty if it is missing
 * @param copied what the copy holds; empty if it is missing or damaged
 */
public record MirroredFile(Path file, Optional<String> plain, Optional<String> copied) {

    /** Only reads. */
    public static MirroredFile read(Path file) throws IOException {
        return new MirroredFile(file, CheckedLine.textOf(file), CheckedLine.read(copyOf(file)));
    }

    public static void write(Path file, String text) throws IOException {
        CheckedLine.write(copyOf(file), text);
        DurableFiles.replace(file, text + "\n");
    }

    public static Path copyOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".copy");
    }

    /** What is believed. Without a sound copy it may be any bytes. */
    public Optional<String> text() {
        return copied.or(() -> plain);
    }

    /** Whether the file is missing or differs from its sound copy. */
    public boolean isDamaged() {
        return copied.isPresent() && !copied.equals(plain);
    }

    /** Whether both have this text. */
    public boolean holds(String text) {
        return plain.equals(Optional.of(text)) && copied.equals(plain);
    }
}
