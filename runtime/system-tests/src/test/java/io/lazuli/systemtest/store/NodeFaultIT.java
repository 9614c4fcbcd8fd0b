package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.systemtest.load.BlobTraffic;
import io.lazuli.systemtest.load.QueueTraffic;
import io.lazuli.systemtest.load.TableSplitFire;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What clients of queues, tables and blobs may rely on while nodes of a three-node cloud die or stand still, one after the other, while ranges
 * split and while a node's files of blobs are damaged: nothing acknowledged is lost or changed, nothing deleted comes back, no message is given to
 * two readers within its visibility timeout. One cloud bears all traffic and all faults: a cloud takes longer to start than a node to
 * come back.
 *
 * <p>What releases are tested with: {@code -Dlazuli.fault.pauseSeconds=30} (10; short form: 7), {@code -Dlazuli.fault.pauses=3} nodes that stand still (1),
 * {@code -Dlazuli.fault.maxBlobBytes=268435456} (3 MB).
 */
@Order(11)
@Tag(Area.PROMISES)
@ExtendWith(Fixtures.class)
class NodeFaultIT {

    /** New queues go to the groups of the store in turn, so each group has one. */
    private static final int QUEUES = 3;
    private static final int BLOB_PAIRS = LongForm.choose(1, 2);
    private static final long WHOLE_TIMEOUT_MILLIS = 300_000;
    private static final int PAUSE_SECONDS = Integer.getInteger("lazuli.fault.pauseSeconds", LongForm.choose(7, 10));
    private static final int PAUSES = Integer.getInteger("lazuli.fault.pauses", 1);
    private static final long MAX_BLOB_BYTES = Long.getLong("lazuli.fault.maxBlobBytes", 3_000_000L);
    private static final long BLOB_TRAFFIC_TIMES = LongForm.choose(3, 20);
    /** Of the clients of queues. In the long form they take all that the cloud can give. */
    private static final Duration REST = Duration.ofMillis(LongForm.choose(100, 0));
    private static final Duration BLOB_TRY_TIMEOUT = Duration.ofSeconds(10 + MAX_BLOB_BYTES / 2_000_000);

    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(PAUSE_SECONDS + 10L);

    private interface Fault {
        void happen(LazuliCloud cloud, String node) throws IOException;
    }

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Mending.class);

    @Test
    void nothingIsLostChangedOrSeenTwiceWhenNodesAreKilledLoseBytesOfBlobsAndStandStill() throws Exception {
        List<Traffic> traffics = new ArrayList<>();
        try (LazuliCloud cloud = sharedCloud.take()) {
            cloud.keepLogs();
            for (int i = 0; i < QUEUES; i++) {
                traffics.add(new QueueTraffic(cloud, "faults-" + i, VISIBILITY_TIMEOUT, REST));
            }
            TableSplitFire table = new TableSplitFire(cloud);
            traffics.add(table);
            traffics.add(new BlobTraffic(cloud, "faults", BLOB_PAIRS, blobSizes(), BLOB_TRAFFIC_TIMES * MAX_BLOB_BYTES, TestSeed.get(), BLOB_TRY_TIMEOUT));
            traffics.forEach(Traffic::start);
            List<String> nodes = cloud.nodeIds();
            suffer("kill -9 and flipped bytes", true, cloud, nodes.get(1), traffics, (one, node) -> {
                one.kill(node);
                System.out.println("bytes flipped in " + BlobFiles.of(one, node).flipBytes());
            });
            suffer("kill -9 and deleted files", true, cloud, nodes.get(2), traffics, (one, node) -> {
                one.kill(node);
                System.out.println("deleted " + BlobFiles.of(one, node).delete());
            });
            for (String node : nodes.subList(0, PAUSES)) {
                suffer("SIGSTOP for " + PAUSE_SECONDS + " s", false, cloud, node, traffics, NodeFaultIT::standStill);
            }
            Traffic.awaitService(traffics);
            Await.until("a range has split", table::hasSplit);
            traffics.forEach(Traffic::askToStop);
            List<String> problems = new ArrayList<>();
            for (Traffic traffic : traffics) {
                traffic.awaitStop();
                problems.addAll(traffic.problems());
            }
            assertEquals(List.of(), problems);
            sharedCloud.handOn(cloud);
        } finally {
            traffics.forEach(Traffic::askToStop);
        }
    }

    /** A short one that is in files, one that lives in its row, then longer and longer ones, not of whole chunks. */
    private static long[] blobSizes() {
        LongStream growing = LongStream.iterate(300_001, size -> size < MAX_BLOB_BYTES, size -> size * 8);
        return LongStream.concat(LongStream.of(40_000, 1024, MAX_BLOB_BYTES), growing).toArray();
    }

    /** @param damaging whether what the node holds of blobs must be whole again before the next fault */
    private static void suffer(String name, boolean damaging, LazuliCloud cloud, String node, List<Traffic> traffics, Fault fault)
            throws InterruptedException, IOException {
        String leads = cloud.groupsLedBy(node);
        Traffic.awaitService(traffics);
        traffics.forEach(Traffic::forgetGaps);
        fault.happen(cloud, node);
        Traffic.awaitService(traffics);
        System.out.printf("%s of %s, which led groups %s: longest time without service %.1f s%n", name, node, leads,
                traffics.stream().mapToDouble(Traffic::longestGapSeconds).max().orElse(0));
        // On a small machine, clients that go on writing make the healing take many times as long.
        traffics.forEach(traffic -> traffic.hold(!LongForm.isOn()));
        cloud.awaitWhole(WHOLE_TIMEOUT_MILLIS);
        if (damaging) {
            cloud.awaitBlobsWhole(WHOLE_TIMEOUT_MILLIS);
        }
        traffics.forEach(traffic -> traffic.hold(false));
    }

    private static void standStill(LazuliCloud cloud, String node) {
        long pid = cloud.pid(node);
        cloud.pause(pid);
        try {
            LockSupport.parkNanos(Duration.ofSeconds(PAUSE_SECONDS).toNanos());
        } finally {
            cloud.resume(pid);
        }
    }
}
