package io.lazuli.systemtest.support;

import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Fixture;
import io.lazuli.testsupport.LongForm;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Clouds of three processes that one test class hands to the next, because the start of a node costs more than most tests. A
 * class that finds none starts its own, so each also runs alone. {@code @Order} puts those of one cloud next to each other,
 * and last the one that uses it up.
 */
@Fixture(Fixture.Scope.JVM)
public abstract class SharedCloud implements AutoCloseable {

    /** Bills and logs are made often. Its classes have the orders from 1 on. */
    public static final class Everyday extends SharedCloud {

        Everyday() {
            super("-Dlazuli.billing.check-interval=1s -Dlazuli.analytics.flush-interval=1s"
                    // A failover then finds WAL that is not archived.
                    + " -Dlazuli.database.archive.interval=4min"
                    // A node that returns in one test must not move the instances of a later one.
                    + " -Dlazuli.fabric.rebalance.automatic=off");
        }
    }

    /** Ranges split early, and nodes look after their bytes of blobs all the time. Orders from 11 on. */
    public static final class Mending extends SharedCloud {

        Mending() {
            super("-Dlazuli.partition.table-directory.split-bytes=" + LongForm.choose(262_144, 524_288)
                    + " -Dlazuli.partition.table.report-interval=1s"
                    + " -Dlazuli.chunk.replication.compare-interval=2s -Dlazuli.chunk.replication.settle=2s"
                    + " -Dlazuli.chunk.local.scrub-interval=2s -Dlazuli.chunk.local.scrub-per-second=256MiB"
                    + " -Dlazuli.chunk.local.extent-size=64MiB");
        }
    }

    private static final int NODES = 3;
    /** The next class may be in another area. An idle cloud would then take a fifth of the machine from all later tests. */
    private static final long SPARE_TIMEOUT_SECONDS = 15;

    private final String nodeOptions;
    private final AtomicReference<LazuliCloud> spare = new AtomicReference<>();

    private SharedCloud(String nodeOptions) {
        this.nodeOptions = nodeOptions;
    }

    public String nodeOptions() {
        return nodeOptions;
    }

    /** A whole cloud without deployments. Its storage may hold what other tests have left. The caller closes it. */
    public LazuliCloud take() {
        LazuliCloud cloud = spare.getAndSet(null);
        if (cloud == null) {
            return LazuliCloud.start(NODES, nodeOptions);
        }
        try {
            cloud.awaitWhole();
            return cloud;
        } catch (RuntimeException | AssertionError e) {
            cloud.keepLogs();
            cloud.close();
            throw e;
        }
    }

    /** The test went well and has removed its deployments: closing the cloud leaves it to the next class. */
    public void handOn(LazuliCloud cloud) {
        cloud.deleteLogs();
        cloud.offerAtClose(() -> {
            CompletableFuture.delayedExecutor(SPARE_TIMEOUT_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(() -> closeIfSpare(cloud));
            return spare.compareAndSet(null, cloud);
        });
    }

    @Override
    public void close() {
        Optional.ofNullable(spare.getAndSet(null)).ifPresent(LazuliCloud::close);
    }

    private void closeIfSpare(LazuliCloud cloud) {
        if (spare.compareAndSet(cloud, null)) {
            cloud.close();
        }
    }
}
