package io.lazuli.storage.store.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.RowStoreContract;
import io.lazuli.storage.store.TestCloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCompactionTest {

    /** Each opening makes a table file of the former one's entries. Ten files start a compaction. */
    private static final int OPENINGS = 12;

    @Test
    void aLogTakesNoSpaceForCompactionUntilItIsStarted(@TempDir Path directory) throws Exception {
        try (RaftHost host = RaftPorts.start(RaftCluster.settings(0, ""))) {
            for (int opening = 0; opening < OPENINGS; opening++) {
                try (RaftGroup group = lead(host, directory)) {
                    RowStoreContract.await(group.submit(new byte[] {'x'}));
                    RowStoreContract.await(group.snapshot());
                }
            }
            try (RaftGroup group = lead(host, directory)) {
                assertTrue(tableFiles(directory) >= OPENINGS, () -> tableFiles(directory) + " files are left");

                assertTrue(group.startCompaction());

                TestCloud.awaitThat("both column families are compacted", () -> tableFiles(directory) < OPENINGS);
            }
        }
    }

    private static RaftGroup lead(RaftHost host, Path directory) throws Exception {
        JournalMachine machine = new JournalMachine(directory.resolve("machine"), () -> { });
        RaftGroup group = host.open(0, 0, List.of(host.self()), machine, directory.resolve("raft"));
        machine.await("leadership", opened -> opened.leadership().startsWith("leads"));
        return group;
    }

    private static long tableFiles(Path directory) {
        try {
            return DurableFiles.list(directory.resolve("raft/log")).stream().filter(file -> file.toString().endsWith(".sst"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
