package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A snapshot of a replica that does not run; {@link GroupMachine} has its form.
 *
 * @param state the directory that the state machine has filled
 * @param appliedIndex of that state; no entry between it and {@code position} is for the state machine
 * @param files of the state, as the description lists them
 * @param terms see {@link TermHistory}; empty without a seal
 */
public record StoredSnapshot(
        Path state, long appliedIndex, StoredLog.Position position, int voters, List<Path> files,
        List<StoredLog.Position> terms) {

    /** Any will do, but 0 means to the library that it does not know. */
    private static final long FIRST_TERM = 1;

    /** The newest one in the directory of a replica's log, votes and snapshots. Changes no file. */
    public static Optional<StoredSnapshot> read(Path raft) throws IOException {
        Optional<Path> root = newest(raft);
        return root.isEmpty() ? Optional.empty() : Optional.of(at(root.get()));
    }

    /** @throws DamagedFileException if its description is. The state is not looked at */
    static StoredSnapshot at(Path root) throws IOException {
        Path file = root.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        LocalSnapshotPbMeta stored =
                StoredFiles.readMessage(file, LocalSnapshotPbMeta.getDefaultInstance(), LocalSnapshotPbMeta.class);
        SnapshotMeta meta = stored.getMeta();
        List<String> names = stored.getFilesList().stream().map(LocalSnapshotPbMeta.File::getName).toList();
        if (meta.getPeersCount() == 0 || !names.contains(GroupMachine.APPLIED_INDEX_FILE)
                || !names.stream().allMatch(name -> name.matches("[\\w.-]+(/[\\w.-]+)*"))
                || isNamed(root) && indexOf(root) != meta.getLastIncludedIndex()) {
            throw new DamagedFileException(file, "it does not describe this snapshot");
        }
        long appliedIndex = StoredFiles.readNumber(root.resolve(GroupMachine.APPLIED_INDEX_FILE));
        boolean sealed = names.contains(SnapshotSeal.FILE) || Files.exists(root.resolve(SnapshotSeal.FILE));
        List<Path> files = names.stream()
                .filter(name -> !name.equals(GroupMachine.APPLIED_INDEX_FILE) && !name.equals(SnapshotSeal.FILE))
                .map(root::resolve).toList();
        return new StoredSnapshot(root.resolve(GroupMachine.STATE_DIRECTORY), appliedIndex, position(meta), meta.getPeersCount(),
                files, sealed ? SnapshotSeal.read(root, meta, appliedIndex) : List.of());
    }

    static StoredLog.Position position(SnapshotMeta meta) {
        return new StoredLog.Position(meta.getLastIncludedTerm(), meta.getLastIncludedIndex());
    }

    /**
     * Reads all of the state.
     *
     * @param pace is told the bytes of each file, and may block
     * @throws DamagedFileException if it is damaged
     */
    public void verify(RaftStateMachine machine, LongConsumer pace) throws IOException {
        for (Path file : files) {
            machine.verifySnapshotFile(file);
            pace.accept(file.toFile().length());
        }
        verifyStructure(machine);
    }

    /** The part of {@link #verify} that reads little. */
    void verifyStructure(RaftStateMachine machine) throws IOException {
        for (Path file : files) {
            if (!Files.exists(file)) {
                throw new DamagedFileException(file, "it is missing");
            }
        }
        machine.verifySnapshot(state, appliedIndex);
    }

    /**
     * Begins a group's history with the machine's state, whose applied index is above 0. Voters that are added later find no
     * log before it, and so are sent this snapshot. It is complete after {@link #nameVoter}.
     */
    public static void writeFirst(Path raft, RaftStateMachine machine) throws IOException {
        Path root = path(raft.resolve("snapshot"), machine.appliedIndex());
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
        return newestIn(raft.resolve("snapshot"));
    }

    static Optional<Path> newestIn(Path snapshots) throws IOException {
        return StoredFiles.list(snapshots).stream()
                .filter(StoredSnapshot::isNamed).max(Comparator.comparingLong(StoredSnapshot::indexOf));
    }

    static Path path(Path snapshots, long index) {
        return snapshots.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index);
    }

    /** One that is being written has no such name yet. */
    private static boolean isNamed(Path snapshot) {
        return snapshot.getFileName().toString().matches(Snapshot.JRAFT_SNAPSHOT_PREFIX + "[0-9]{1,18}");
    }

    static long indexOf(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(Snapshot.JRAFT_SNAPSHOT_PREFIX.length()));
    }
}
