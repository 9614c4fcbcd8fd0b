package io.lazuli.storage.store.raft;

import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/**
 * What a running replica offers to find and repair damage. Methods that throw {@link IOException} block. Their {@code pace} is
 * told the bytes that were read, and may block or throw to end the work.
 */
public interface RaftIntegrity {

    /**
     * A peer whose history is not this replica's.
     *
     * @param outvoted whether that peer leads with a majority, so that this replica must go
     */
    record Contradiction(String peer, String evidence, boolean outvoted) {}

    Optional<Contradiction> contradiction();

    /** @throws io.lazuli.kernel.files.DamagedFileException if an entry cannot be read */
    void verifyLog(LongConsumer pace) throws IOException;

    /**
     * Describes a bad block in the log's table files. They also hold truncated entries, which {@link #verifyLog} skips. The log
     * is not compacted while it has such a block. The files are read at full speed.
     */
    Optional<String> logFileDamage() throws IOException;

    /** Whether the newest snapshot is sound, or there is none. A damaged one is replaced once another entry is applied. */
    boolean verifySnapshot(LongConsumer pace) throws IOException;

    /** Whether the newest snapshot is known to be of no use. */
    boolean lacksSnapshot();

    /**
     * Copies and verifies the snapshot of another voter, from which this replica's log goes on.
     * {@link FetchedSnapshot#adopt} puts it in place while the replica is closed.
     *
     * @throws IOException if no voter has sent one
     */
    void fetchSnapshot() throws IOException;

    /** Completes with {@link RaftStateMachine#answer} of the peer's replica. Fails if it has none, or does not answer in time. */
    CompletionStage<String> ask(RaftPeer peer, String question);

    /** The voters as the peer's replica knows them. Fails as {@link #ask} does. */
    CompletionStage<List<RaftPeer>> votersOf(RaftPeer peer);

    /**
     * Whether the peer's replica is a voter that agrees with its leader, and knows of no damage to its log or rows. A replica
     * notes its own damage before it asks, so two damaged ones never rely on each other. Fails as {@link #ask} does.
     */
    CompletionStage<Boolean> isSound(RaftPeer peer);

    /** Whether the newest configuration has this very replica, and not only a former one at its address. */
    boolean isVoter();
}
