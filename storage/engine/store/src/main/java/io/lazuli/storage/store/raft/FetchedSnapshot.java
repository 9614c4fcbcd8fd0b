package io.lazuli.storage.store.raft;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** A snapshot that {@link RaftIntegrity#fetchSnapshot} has left in {@code fetched/}. It has a name once it is verified. */
public final class FetchedSnapshot {

    static final String DIRECTORY = "fetched";

    private FetchedSnapshot() {}

    /**
     * Makes it the snapshot of a replica that is not open, unless that has a newer one. To be called before each opening, which
     * finishes what a crash has interrupted.
     *
     * @return whether the replica has this snapshot now
     */
    public static boolean adopt(Path raft) throws IOException {
        Path directory = raft.resolve(DIRECTORY);
        Path snapshots = raft.resolve("snapshot");
        long ownIndex = StoredSnapshot.newestIn(snapshots).map(StoredSnapshot::indexOf).orElse(0L);
        Optional<Path> fetched = StoredSnapshot.newestIn(directory).filter(one -> StoredSnapshot.indexOf(one) >= ownIndex);
        if (fetched.isPresent()) {
            Path target = snapshots.resolve(fetched.get().getFileName());
            DurableFiles.deleteTree(target);
            Files.move(fetched.get(), target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(snapshots);
        }
        DurableFiles.deleteTree(directory);
        return fetched.isPresent();
    }
}
