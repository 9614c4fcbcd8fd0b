package io.lazuli.storage.store.rows;

import io.lazuli.storage.store.raft.RaftStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The state machine of a replica whose rows cannot be used. The replica votes and keeps its log, and nothing is read from it. */
public final class WitnessMachine implements RaftStateMachine {

    private static final byte[] NO_ANSWER = {};

    @Override
    public long appliedIndex() {
        return 0;
    }

    @Override
    public byte[] apply(long index, ByteBuffer entry) {
        return NO_ANSWER;
    }

    @Override
    public void flushApplied() {}

    @Override
    public void saveSnapshot(Path directory) throws IOException {
        throw new IOException("a witness has no rows");
    }

    @Override
    public void loadSnapshot(Path directory) {}

    @Override
    public void onLeadership(boolean leading, long term) {}

    @Override
    public boolean isDamaged() {
        return true;
    }

    @Override
    public void verifySnapshotFile(Path file) throws IOException {
        RowFiles.verifyTable(file);
    }

    @Override
    public void verifySnapshot(Path directory, long appliedIndex) throws IOException {
        RowFiles.verifySnapshot(directory, appliedIndex);
    }
}
