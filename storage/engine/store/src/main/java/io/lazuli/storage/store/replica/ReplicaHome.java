package io.lazuli.storage.store.replica;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.FetchedSnapshot;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.StoredReplica;
import io.lazuli.storage.store.raft.StoredSnapshot;
import io.lazuli.storage.store.rows.RocksResources;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowDirectory;
import io.lazuli.storage.store.rows.WitnessMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a replica that is not open. Methods throw {@link DamagedFileException} if the replica may have forgotten
 * something, and block.
 *
 * <pre>
 * initial-peers   the voters that the group was created with, one a line; empty where this replica was added later
 * incarnation     made with the replica, in decimal; without this file 0
 * founder         empty; only in the replica of group 0 with which a node has founded its cloud
 * marked          empty; there once raft/ has a mark, so that the loss of all of raft/ is noticed
 * rows/           {@link RowDatabase}
 * raft/           log, votes, snapshots and mark
 * </pre>
 */
public record ReplicaHome(Path directory) {

    public static final String INITIAL_PEERS = "initial-peers";
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaHome.class);
    private static final String INCARNATION = "incarnation";
    private static final String MARKED = "marked";
    private static final String FOUNDER = "founder";

    /** Either the rows, or why there are none. */
    public record Rows(Optional<RowDatabase> database, Optional<String> damage, boolean rebuilt) {}

    /** False for what a crash has left of a replica that was being created. */
    public boolean exists() {
        return Files.exists(directory.resolve(INITIAL_PEERS)) || Files.exists(raft());
    }

    public boolean isMarked() {
        return Files.exists(directory.resolve(MARKED));
    }

    public void noteMarked() throws IOException {
        if (!isMarked() && StoredReplica.hasMark(raft())) {
            DurableFiles.replace(directory.resolve(MARKED), "");
        }
    }

    /** Call it before {@link #create}, so that no crash leaves a founder without the file. */
    public void noteFounder() throws IOException {
        DurableFiles.ensureDirectory(directory);
        DurableFiles.replace(directory.resolve(FOUNDER), "");
    }

    /** A node that crashed before {@link #create} may have joined another cloud since. Then it has no initial peers. */
    public boolean isFounder() throws IOException {
        return exists() && Files.exists(directory.resolve(FOUNDER)) && !initialPeers().isEmpty();
    }

    public Path raft() {
        return directory.resolve("raft");
    }

    public void create(List<RaftPeer> initialPeers, int incarnation) throws IOException {
        DurableFiles.ensureDirectory(directory);
        if (incarnation != 0) {
            DurableFiles.replace(directory.resolve(INCARNATION), Integer.toString(incarnation));
        }
        DurableFiles.replace(directory.resolve(INITIAL_PEERS),
                String.join("\n", initialPeers.stream().map(RaftPeer::address).toList()));
    }

    public int incarnation() throws IOException {
        Path file = directory.resolve(INCARNATION);
        return Files.exists(file) ? (int) StoredFiles.readNumber(file) : 0;
    }

    /** They count only while the log is empty. */
    public List<RaftPeer> initialPeers() throws IOException {
        Path file = directory.resolve(INITIAL_PEERS);
        List<String> lines = StoredFiles.readText(file).lines().filter(line -> !line.isBlank()).toList();
        if (!lines.stream().allMatch(line -> line.matches("[\\p{Graph}&&[^:]]+:[0-9]{1,5}"))) {
            throw new DamagedFileException(file, "it does not hold addresses");
        }
        return lines.stream().map(RaftPeer::new).toList();
    }

    /**
     * Opens the rows. Those that do not open are emptied if the snapshot is sound, so that the library rebuilds them.
     * The caller starts their compaction.
     *
     * @param snapshotIsSound whether it has just been verified for a repair; then rows that open are emptied, too
     */
    public Rows openRows(RocksResources resources, boolean snapshotIsSound) throws IOException {
        if (isMarked()) {
            StoredReplica.requireMark(raft());
        }
        boolean verified = FetchedSnapshot.adopt(raft()) || snapshotIsSound;
        Optional<StoredSnapshot> snapshot = StoredSnapshot.read(raft());
        Path rows = directory.resolve("rows");
        String damage;
        try {
            RowDatabase database = RowDatabase.openUncompacted(rows, resources, isMarked() || StoredReplica.wasUsed(raft()));
            boolean behind = snapshot.isPresent() && database.appliedIndexAtOpening() < snapshot.get().appliedIndex();
            if (!verified && (!behind || problemOf(snapshot).isEmpty())) {
                return new Rows(Optional.of(database), Optional.empty(), false);
            }
            damage = database.damage().orElse(rows + " is damaged");
            database.close();
        } catch (DamagedFileException e) {
            damage = e.getMessage();
        }
        StoredReplica.check(raft(), incarnation(), 0);
        Optional<String> problem = verified ? Optional.empty() : problemOf(snapshot);
        if (problem.isPresent()) {
            return new Rows(Optional.empty(), Optional.of(damage + "; " + problem.get()), false);
        }
        LOG.warn("{}; the rows are rebuilt from the snapshot and the log", damage);
        new RowDirectory(rows).discard();
        return new Rows(Optional.of(RowDatabase.open(rows, resources)), Optional.empty(), true);
    }

    private static Optional<String> problemOf(Optional<StoredSnapshot> snapshot) throws IOException {
        try {
            if (snapshot.isPresent()) {
                snapshot.get().verify(new WitnessMachine(), bytes -> { });
            }
            return Optional.empty();
        } catch (DamagedFileException e) {
            return Optional.of(e.getMessage());
        }
    }
}
