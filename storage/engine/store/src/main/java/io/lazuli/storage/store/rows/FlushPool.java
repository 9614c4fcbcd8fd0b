package io.lazuli.storage.store.rows;

import java.util.HashMap;
import java.util.Map;
import org.rocksdb.Env;
import org.rocksdb.Priority;

/**
 * Keeps one flush thread of RocksDB for each open database. With fewer, a Raft log whose memtables are full stands still while
 * rows are flushed. The pool belongs to the process, which may run several nodes. A surplus thread ends after its flush.
 */
final class FlushPool {

    private static final Map<RocksResources, Integer> DATABASES = new HashMap<>();
    private static int furtherDisks;

    private FlushPool() {}

    static synchronized void setDatabases(RocksResources node, int databases) {
        DATABASES.put(node, databases);
        resize();
    }

    /** Each has an index of chunks. */
    static synchronized void setFurtherDisks(int disks) {
        furtherDisks = disks;
        resize();
    }

    /** The threads stay until the next change, because the process usually ends now. */
    static synchronized void release(RocksResources node) {
        DATABASES.remove(node);
    }

    private static void resize() {
        Env.getDefault().setBackgroundThreads(DATABASES.values().stream().reduce(furtherDisks, Integer::sum), Priority.HIGH);
    }
}
