package io.lazuli.storage.store.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Room that a replica can do without on a disk that is all but full: a snapshot whose state its own has passed serves
 * only followers that are far behind. Its files are deleted as far as nobody else links them; the rest stays, since the
 * library wants a snapshot where its log begins. The next snapshot, which is to be taken soon, replaces it.
 */
final class SupersededSnapshots {

    private static final Logger log = LoggerFactory.getLogger(SupersededSnapshots.class);
    private static final String PREFIX = "snapshot_";

    private SupersededSnapshots() {}

    /**
     * To be called before the library opens the directory.
     *
     * @param directory of the group's snapshots
     * @return whether files are gone, so that a new snapshot is wanted soon: nobody can be sent this one
     */
    static boolean drop(Path directory, long appliedIndex) throws IOException {
        boolean dropped = false;
        for (Path snapshot : list(directory)) {
            String name = snapshot.getFileName().toString();
            Path state = snapshot.resolve(GroupMachine.STATE_DIRECTORY);
            if (name.startsWith(PREFIX) && Long.parseLong(name.substring(PREFIX.length())) <= appliedIndex
                    && Files.isDirectory(state)) {
                long bytes = 0;
                for (Path file : list(state)) {
                    if ((int) Files.getAttribute(file, "unix:nlink") == 1) {
                        bytes += Files.size(file);
                        Files.delete(file);
                        dropped = true;
                    }
                }
                log.warn("the disk is all but full: {} KiB of {}, which this replica has passed, are given up",
                        bytes >> 10, snapshot);
            }
        }
        return dropped;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
