package io.lazuli.storage.store.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.store.TestCloud;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.rocksdb.Env;
import org.rocksdb.Priority;

@Isolated("the pool belongs to the process")
class FlushThreadsTest {

    @Test
    void aNodeHasFlushThreadsOnlyForItsOwnReplicas(@TempDir Path directory) throws Exception {
        int withOneReplica;
        try (TestCloud cloud = new TestCloud(directory.resolve("small"), "lazuli.store.max-groups = 1")) {
            cloud.startStorage(1);
            withOneReplica = flushThreads();
        }
        try (TestCloud cloud = new TestCloud(directory.resolve("large"), "lazuli.store.max-groups = 64")) {
            StoreNode node = cloud.startStorage(1).storage();
            assertEquals(withOneReplica, flushThreads());
            node.open(40, List.of());
            assertEquals(withOneReplica + 2, flushThreads());
            node.drop(40);
            assertEquals(withOneReplica, flushThreads());
        }
    }

    private static int flushThreads() {
        return Env.getDefault().getBackgroundThreads(Priority.HIGH);
    }
}
