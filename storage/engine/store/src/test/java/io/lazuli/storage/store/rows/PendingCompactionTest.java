package io.lazuli.storage.store.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.store.TestCloud;
import io.lazuli.storage.store.TestSettings;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.WriteBatch;

class PendingCompactionTest {

    /** Twice as many as start a compaction. */
    private static final int FILES = 8;
    private static final String PENDING = "rocksdb.compaction-pending";

    @Test
    void rowsTakeNoSpaceForCompactionUntilItIsStarted(@TempDir Path directory) throws Exception {
        try (RocksResources resources = new RocksResources(TestSettings.of(""), 0);
                RowDatabase rows = RowDatabase.openUncompacted(directory.resolve("rows"), resources, false)) {
            for (int file = 0; file < FILES; file++) {
                try (WriteBatch batch = new WriteBatch()) {
                    batch.put(new byte[] {'k'}, new byte[] {(byte) file});
                    rows.write(batch);
                }
                rows.save(Files.createDirectory(directory.resolve("copy-" + file)));
            }
            assertEquals(FILES, tableFiles(directory.resolve("copy-" + (FILES - 1))));

            rows.startCompaction();

            TestCloud.awaitThat("the compaction has run", () -> rows.properties(Set.of(PENDING)).get(PENDING) == 0);
        }
    }

    private static long tableFiles(Path directory) throws IOException {
        return StoredFiles.list(directory).stream().filter(file -> file.toString().endsWith(".sst")).count();
    }
}
