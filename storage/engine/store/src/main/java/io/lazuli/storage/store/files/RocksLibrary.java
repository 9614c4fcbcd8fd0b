package io.lazuli.storage.store.files;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's native library. RocksDB unpacks it into the temporary directory and deletes it when the JVM exits, so each node
 * that is killed would leave 15 MB there. This class deletes the file as soon as it is loaded.
 */
public final class RocksLibrary {

    /** With this variable RocksDB unpacks the library into that directory, under one name for all starts. */
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static boolean loaded;

    private RocksLibrary() {}

    /**
     * Call this before the first use of a class of RocksDB. Later calls do nothing.
     *
     * @throws UncheckedIOException if the temporary directory cannot be written
     */
    public static synchronized void load() {
        if (!loaded && System.getenv().getOrDefault(DIRECTORY_VARIABLE, "").isEmpty()) {
            loadFromTemporaryDirectory();
        }
        RocksDB.loadLibrary();
        loaded = true;
    }

    private static void loadFromTemporaryDirectory() {
        try {
            Path directory = Files.createTempDirectory("lazuli-rocksdb");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot unpack RocksDB's library into " + System.getProperty("java.io.tmpdir") + ": " + e.getMessage(), e);
        }
    }

    private static void delete(Path directory) {
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            // Not a constant: the library is loaded while another thread opens the log.
            LoggerFactory.getLogger(RocksLibrary.class).info("{} cannot be deleted: {}", directory, e.toString());
        }
    }
}
