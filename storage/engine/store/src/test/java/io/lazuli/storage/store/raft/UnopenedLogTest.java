package io.lazuli.storage.store.raft;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.store.RowStoreContract;
import io.lazuli.storage.store.raft.transport.LogSpaceGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Raft log that can be read, but not opened for writing, as on a full disk. */
class UnopenedLogTest {

    private static final long SMALL_ENTRY_BYTES = 64 << 10;
    private static final int SNAPSHOTS_THAT_CUT_THE_LOG = 2;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpeningFailsWithoutHangingAndTheNextOneWorks(boolean diskIsAllButFull, @TempDir Path dir) throws Exception {
        LogSpaceGuard spaceGuard = bytes -> !diskIsAllButFull || bytes < SMALL_ENTRY_BYTES;
        try (RaftHost host = RaftHost.start(RaftCluster.settings(0, ""), spaceGuard)) {
            leadAndClose(host, dir);
            Path lock = dir.resolve("raft/log/LOCK");
            Files.delete(lock);
            Files.createDirectory(lock);

            IOException failure = assertThrows(IOException.class, () -> leadAndClose(host, dir));
            String expected = diskIsAllButFull ? "free some space" : "cannot be opened";
            assertTrue(failure.getMessage().contains(expected), failure::toString);

            Files.delete(lock);
            leadAndClose(host, dir);
        }
    }

    private static void leadAndClose(RaftHost host, Path dir) throws Exception {
        JournalMachine machine = new JournalMachine(dir.resolve("machine"), () -> { });
        RaftGroup group = host.open(0, 0, List.of(host.self()), machine, dir.resolve("raft"));
        machine.await("leadership", opened -> opened.leadership().startsWith("leads"));
        for (int snapshot = 0; snapshot < SNAPSHOTS_THAT_CUT_THE_LOG; snapshot++) {
            RowStoreContract.await(group.submit(new byte[] {'x'}));
            RowStoreContract.await(group.snapshot());
        }
        group.close();
    }
}
