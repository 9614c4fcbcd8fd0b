package io.lazuli.storage.store.rows;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The directory of a {@link RowDatabase}.
 *
 * <pre>
 * current      the name of the generation that counts
 * damaged      what is wrong with that generation, if something is; it is not compacted then
 * rows-N/      a RocksDB; generations other than the current one are leftovers of a crash
 * </pre>
 */
public record RowDirectory(Path path) {

    public static final int FIRST_GENERATION = 1;

    private static final String CURRENT = "current";
    private static final String DAMAGED = "damaged";
    private static final String GENERATION = "rows-";

    public Path generation(int number) {
        return path.resolve(GENERATION + number);
    }

    boolean hasCurrent() {
        return Files.exists(path.resolve(CURRENT));
    }

    /** @throws DamagedFileException if no generation that exists is named */
    int current() throws IOException {
        Path pointer = path.resolve(CURRENT);
        String name = StoredFiles.readText(pointer).strip();
        if (!name.matches(GENERATION + "[1-9][0-9]{0,8}") || !Files.isDirectory(path.resolve(name))) {
            throw new DamagedFileException(pointer, "it names no directory of rows");
        }
        return Integer.parseInt(name.substring(GENERATION.length()));
    }

    /** A crash at any moment leaves the old generation current, or this one. */
    public void makeCurrent(int number) throws IOException {
        DurableFiles.replace(path.resolve(CURRENT), GENERATION + number);
    }

    /** Deletes all directories but that of the current generation. */
    void deleteLeftovers(Optional<Path> current) throws IOException {
        for (Path leftover : DurableFiles.list(path)) {
            if (Files.isDirectory(leftover) && !current.equals(Optional.of(leftover))) {
                DurableFiles.deleteTree(leftover);
            }
        }
    }

    Optional<String> damage() throws IOException {
        Path note = path.resolve(DAMAGED);
        return Files.exists(note) ? Optional.of(StoredFiles.readText(note)) : Optional.empty();
    }

    void noteDamage(String what) throws IOException {
        DurableFiles.replace(path.resolve(DAMAGED), what);
    }

    void forgetDamage() throws IOException {
        Files.deleteIfExists(path.resolve(DAMAGED));
    }

    /** Deletes a database that is not open. What a crash leaves of it does not open. */
    public void discard() throws IOException {
        Files.deleteIfExists(path.resolve(CURRENT));
        DurableFiles.sync(path);
        DurableFiles.deleteTree(path);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
