package io.lazuli.storage.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * What a group replicates. Any thread calls {@link #appliedIndex} and the methods with a default. One thread of the group at a
 * time calls the others.
 * An exception from {@link #apply} stops the replica: it must be thrown only where going on would corrupt data.
 */
public interface RaftStateMachine {

    /** The index whose effects are durable together with the data; entries at or below it are not applied again. */
    long appliedIndex();

    /** Applies one entry and returns its answer for the submitter (never null). */
    byte[] apply(long index, ByteBuffer entry);

    /** Called after a run of {@link #apply} calls, before their submitters are answered: the place to write what was gathered. */
    void flushApplied();

    /**
     * Writes a whole, fsynced copy of the state, with its applied index, into the existing empty directory. No entry is
     * applied meanwhile, so it should link large files instead of copying them.
     */
    void saveSnapshot(Path directory) throws IOException;

    /** Replaces the state by a copy made by {@link #saveSnapshot}; the old state stays whole until the new one is. */
    void loadSnapshot(Path directory) throws IOException;

    /** This replica has begun ({@code true}) or ceased to lead; entries of earlier terms are applied before it begins. */
    void onLeadership(boolean leading, long term);

    /** While the state is damaged, no snapshot is taken of it. The last one and the log may be all that is sound. */
    default boolean isDamaged() {
        return false;
    }

    /** Checks all bytes of one file of a snapshot. Throws {@link io.lazuli.kernel.files.DamagedFileException} if they are wrong. */
    default void verifySnapshotFile(Path file) throws IOException {}

    /** Checks that the files of a snapshot make up the state at that index. Throws as {@link #verifySnapshotFile} does. */
    default void verifySnapshot(Path directory, long appliedIndex) throws IOException {}

    /** Answers {@link RaftIntegrity#ask} of another replica at once, in a few words. */
    default String answer(String question) {
        return "";
    }
}
