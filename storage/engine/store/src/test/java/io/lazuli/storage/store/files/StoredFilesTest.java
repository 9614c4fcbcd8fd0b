package io.lazuli.storage.store.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class StoredFilesTest {

    @Test
    void whatRocksDbCouldNotOpenForLackOfDescriptorsIsNotDamaged(@TempDir Path directory) {
        RocksDBException failure = new RocksDBException(new Status(Status.Code.Corruption, Status.SubCode.None,
                "IO error: While open a file for random read: 000009.sst: Too many open files"));
        assertFalse(StoredFiles.isCorruption(failure));
        assertEquals(IOException.class, StoredFiles.ofDatabase(directory, failure).getClass());
    }
}
