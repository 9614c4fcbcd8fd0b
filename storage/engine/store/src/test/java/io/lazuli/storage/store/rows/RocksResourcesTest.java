package io.lazuli.storage.store.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.store.TestSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.rocksdb.Env;
import org.rocksdb.Priority;

@Isolated("the pools belong to the process")
class RocksResourcesTest {

    @Test
    void eachFurtherDiskAddsAFlushAndACompactionThread() {
        try (RocksResources resources = new RocksResources(TestSettings.of(""), 0)) {
            Env env = resources.options().getEnv();
            int compactionThreads = env.getBackgroundThreads(Priority.LOW);
            int flushThreads = env.getBackgroundThreads(Priority.HIGH);
            RocksResources.addThreadsFor(2);
            assertEquals(compactionThreads + 2, env.getBackgroundThreads(Priority.LOW));
            assertEquals(flushThreads + 2, env.getBackgroundThreads(Priority.HIGH));
        }
    }
}
