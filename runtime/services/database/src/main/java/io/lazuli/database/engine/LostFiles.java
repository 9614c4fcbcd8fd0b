package io.lazuli.database.engine;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the files of relations that were gone. A replay makes such a file anew, with empty pages that pass their checksums.
 * So a file that is there again proves nothing, and the note is durable. It ends with the relation, or with a new copy.
 * Any thread.
 */
final class LostFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LostFiles.class);
    private static final int MAX_NOTED = 1_000;

    private final CopyFiles files;
    /** What the catalog had at the last probe. */
    private volatile List<String> listed = List.of();
    /** Those that were missing when a server ended, perhaps because they were dropped. */
    private volatile List<String> suspected = List.of();

    LostFiles(CopyFiles files) {
        this.files = files;
    }

    /** The loss can crash a server before a probe has seen it. */
    void serverHasEnded() {
        suspected = Stream.concat(suspected.stream(), listed.stream().filter(this::isMissing)).limit(MAX_NOTED).toList();
        listed = List.of();
    }

    void dataAreNew() {
        listed = List.of();
        suspected = List.of();
    }

    boolean isMissing(String path) {
        return Files.notExists(files.data.resolve(path));
    }

    /** They stay noted while the catalog lists them. */
    void note(Collection<String> paths) throws IOException {
        Set<String> all = new TreeSet<>(read());
        all.addAll(paths);
        write(all.stream().limit(MAX_NOTED).toList());
    }

    /** @param relations the paths that the catalog has now */
    void update(List<String> relations) throws IOException {
        if (!suspected.isEmpty() || !read().isEmpty()) {
            Set<String> present = Set.copyOf(relations);
            write(Stream.concat(read().stream(), suspected.stream()).filter(present::contains).distinct().sorted().toList());
            suspected = List.of();
        }
        listed = relations;
    }

    /** In words that follow "the copy". */
    Optional<String> fault() {
        try {
            return read().stream().findFirst().map(path -> "has lost the file " + path + " of a table or an index");
        } catch (IOException e) {
            LOG.warn("{} cannot be read", files.lostFiles, e);
            return Optional.of("cannot read " + files.lostFiles);
        }
    }

    private List<String> read() throws IOException {
        try {
            return Files.readAllLines(files.lostFiles);
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private void write(List<String> paths) throws IOException {
        if (paths.isEmpty()) {
            Files.deleteIfExists(files.lostFiles);
        } else if (!paths.equals(read())) {
            DurableFiles.replace(files.lostFiles, String.join("\n", paths) + "\n");
        }
    }
}
