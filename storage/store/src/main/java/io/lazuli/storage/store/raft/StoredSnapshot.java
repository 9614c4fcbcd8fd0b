package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a replica that does not run; {@link GroupMachine} has its form.
 *
 * @param state the directory that the state machine has filled
 * @param appliedIndex of that state; no entry between it and {@code position} is for the state machine
 */
public record StoredSnapshot(Path state, long appliedIndex, StoredLog.Position position, int voters) {

    /** Any will do, but 0 means to the library that it does not know. */
    private static final long FIRST_TERM = 1;

    /** The newest one in the directory of a replica's log, votes and snapshots. Changes no file. */
    public static Optional<StoredSnapshot> read(Path raft) throws IOException {
        Path root = newest(raft).orElse(null);
        if (root == null) {
            return Optional.empty();
        }
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        if (!table.loadFromFile(root.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString()) || !table.hasMeta()) {
            throw new IOException(root + " has no description");
        }
        SnapshotMeta meta = table.getMeta();
        return Optional.of(new StoredSnapshot(
                root.resolve(GroupMachine.STATE_DIRECTORY),
                Long.parseLong(Files.readString(root.resolve(GroupMachine.APPLIED_INDEX_FILE)).strip()),
                new StoredLog.Position(meta.getLastIncludedTerm(), meta.getLastIncludedIndex()), meta.getPeersCount()));
    }

    /**
     * Begins a group's history with the machine's state, whose applied index is above 0. Voters that are added later find no
     * log before it, and so are sent this snapshot. It is complete after {@link #nameVoter}.
     */
    public static void writeFirst(Path raft, RaftStateMachine machine) throws IOException {
        Path root = raft.resolve("snapshot").resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + machine.appliedIndex());
        DurableFiles.createDirectories(root.resolve(GroupMachine.STATE_DIRECTORY));
        machine.saveSnapshot(root.resolve(GroupMachine.STATE_DIRECTORY));
        DurableFiles.replace(root.resolve(GroupMachine.APPLIED_INDEX_FILE), Long.toString(machine.appliedIndex()));
    }

    /** Says who is the only voter as of the first snapshot. May be repeated until the replica is opened. */
    public static void nameVoter(Path raft, RaftPeer voter) throws IOException {
        Path root = newest(raft).orElseThrow(() -> new IOException(raft + " has no snapshot"));
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        table.setMeta(SnapshotMeta.newBuilder()
                .setLastIncludedIndex(indexOf(root)).setLastIncludedTerm(FIRST_TERM).addPeers(Voters.peerId(voter).toString())
                .build());
        for (String file : GroupMachine.filesBelow(root, root.resolve(GroupMachine.STATE_DIRECTORY))) {
            table.addFile(file, LocalFileMeta.getDefaultInstance());
        }
        table.addFile(GroupMachine.APPLIED_INDEX_FILE, LocalFileMeta.getDefaultInstance());
        Path description = root.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        if (!table.saveToFile(description.toString())) {
            throw new IOException("cannot write " + description);
        }
        DurableFiles.sync(description);
        DurableFiles.sync(root);
    }

    private static Optional<Path> newest(Path raft) throws IOException {
        Path snapshots = raft.resolve("snapshot");
        if (!Files.isDirectory(snapshots)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(snapshots)) {
            return all.filter(one -> one.getFileName().toString().matches(Snapshot.JRAFT_SNAPSHOT_PREFIX + "[0-9]{1,18}"))
                    .max(Comparator.comparingLong(StoredSnapshot::indexOf));
        }
    }

    private static long indexOf(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(Snapshot.JRAFT_SNAPSHOT_PREFIX.length()));
    }
}
