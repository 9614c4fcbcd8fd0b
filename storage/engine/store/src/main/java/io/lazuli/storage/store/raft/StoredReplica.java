package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Compares the mark, log, vote and snapshot of a replica that is not open, to find out whether it has forgotten something. */
public final class StoredReplica {

    private StoredReplica() {}

    /** Whether a replica has voted or appended in this directory of log, votes and snapshots. */
    public static boolean wasUsed(Path raft) {
        return Files.exists(raft.resolve("meta/raft_meta"));
    }

    public static boolean hasMark(Path raft) {
        return Files.exists(raft.resolve(MarkFile.NAME));
    }

    /** For a replica that is known to have had a mark. */
    public static void requireMark(Path raft) throws DamagedFileException {
        if (!hasMark(raft)) {
            throw new DamagedFileException(raft.resolve(MarkFile.NAME), "it is missing");
        }
    }

    /**
     * Reads the whole log and changes no file.
     *
     * @param appliedIndex of the state machine
     * @return the mark to go on with
     * @throws DamagedFileException if the replica may have forgotten an entry, a vote or its voters
     */
    public static LogMark check(Path raft, int incarnation, long appliedIndex) throws IOException {
        Optional<LogMark> kept = MarkFile.read(raft);
        LogMark mark = kept.orElse(new LogMark(0, incarnation, 0, LogMark.NO_VOTE, LogMark.NOTHING, LogMark.NOTHING));
        if (mark.incarnation() != incarnation) {
            throw new DamagedFileException(
                    raft.resolveSibling("incarnation"), "the replica was made as " + mark.incarnation() + ", not " + incarnation);
        }
        Position snapshot = StoredSnapshot.read(raft).map(StoredSnapshot::position).orElse(LogMark.NOTHING);
        LogScan log = LogScan.of(raft.resolve("log"), appliedIndex);
        if (log.firstIndex() > snapshot.index() + 1) {
            throw new DamagedFileException(
                    raft.resolve("snapshot"), "the snapshot up to entry " + (log.firstIndex() - 1) + " is missing");
        }
        long lastIndex = Math.max(snapshot.index(), log.last().index());
        if (snapshot.index() < mark.synced().index() && log.last().compareTo(mark.synced()) < 0) {
            throw lostEntries(raft, lastIndex, mark.synced().index());
        }
        // With a mark, rows may be ahead: a leader applies what the others have synced, without waiting for its own disk.
        if (kept.isEmpty() && appliedIndex > lastIndex) {
            throw lostEntries(raft, lastIndex, appliedIndex);
        }
        mark = withVote(raft.resolve("meta/raft_meta"), mark, log.last().term()).withCommitted(snapshot);
        return log.termOfWanted() == 0 ? mark : mark.withCommitted(new Position(log.termOfWanted(), appliedIndex));
    }

    private static LogMark withVote(Path file, LogMark mark, long lastTerm) throws IOException {
        long leastTerm = Math.max(mark.term(), lastTerm);
        if (leastTerm == 0 && !Files.exists(file)) {
            return mark;
        }
        StablePBMeta stored = StoredFiles.readMessage(file, StablePBMeta.getDefaultInstance(), StablePBMeta.class);
        if (stored.getTerm() < leastTerm) {
            throw new DamagedFileException(file, "it has term " + stored.getTerm() + ", but term " + leastTerm + " was reached");
        }
        PeerId vote = new PeerId();
        boolean voted = stored.getTerm() == mark.term() && mark.vote() != LogMark.NO_VOTE;
        if (!vote.parse(stored.getVotedfor()) || voted && MarkedVotes.checksum(vote) != mark.vote()) {
            throw new DamagedFileException(file, "it does not have the vote of term " + stored.getTerm());
        }
        return mark.withVote(stored.getTerm(), MarkedVotes.checksum(vote));
    }

    /** The newest entries are in RocksDB's write-ahead log, so its file is named if there is just one. */
    private static DamagedFileException lostEntries(Path raft, long lastIndex, long syncedIndex) throws IOException {
        Path log = raft.resolve("log");
        List<Path> files = StoredFiles.list(log).stream().filter(file -> file.toString().endsWith(".log")).toList();
        return new DamagedFileException(files.size() == 1 ? files.getFirst() : log,
                "the log ends with entry " + lastIndex + ", but entry " + syncedIndex + " was synced"
                        + (files.isEmpty() ? ", and there is no file *.log" : ""));
    }
}
