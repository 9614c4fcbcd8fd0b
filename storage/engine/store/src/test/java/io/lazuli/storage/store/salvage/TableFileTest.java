package io.lazuli.storage.store.salvage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.SstFileWriter;

class TableFileTest {

    private static final int ENTRY_BYTES = 22_000;

    @TempDir
    Path directory;

    /** Files as the Raft log has them. Parts of their index have the form of a block that reaches into the properties. */
    @Test
    void aSoundFileWithALongIndexIsReadWhole() throws Exception {
        RocksDB.loadLibrary();
        for (int entries = 100; entries <= 400; entries += 50) {
            Path file = directory.resolve(entries + ".sst");
            try (EnvOptions env = new EnvOptions();
                    Options options = new Options().setCompressionType(CompressionType.NO_COMPRESSION);
                    SstFileWriter writer = new SstFileWriter(env, options)) {
                writer.open(file.toString());
                for (long index = 1; index <= entries; index++) {
                    writer.put(ByteBuffer.allocate(Long.BYTES).putLong(15_000 + index).array(), new byte[ENTRY_BYTES]);
                }
                writer.finish();
            }
            TableFile read = TableFile.read(file);
            assertEquals(entries, read.parts().size());
            assertTrue(read.hasAllDeletedRanges(), "the properties of the file with " + entries + " entries are found");
        }
    }
}
