package io.lazuli.storage.store.checkpoint;

import static io.lazuli.storage.store.RowStoreContract.await;
import static io.lazuli.storage.store.RowStoreContract.bytes;
import static io.lazuli.storage.store.RowStoreContract.delete;
import static io.lazuli.storage.store.RowStoreContract.failure;
import static io.lazuli.storage.store.RowStoreContract.keys;
import static io.lazuli.storage.store.RowStoreContract.put;
import static io.lazuli.storage.store.RowStoreContract.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.CloudReport;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.TestCloud;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checkpoints of a cloud of three storage nodes and one without replicas. */
@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORE)
class RowCheckpointTest {

    private static final List<Integer> GROUPS = List.of(0, 1, 2);
    private static final RowRange ALL = RowRange.ascending(new byte[0], null, 10);

    @TempDir
    Path root;

    private TestCloud cloud;
    @RegisterExtension
    final CloudReport report = new CloudReport(() -> cloud);
    private TestCloud.Node compute;

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Test
    void rowsStayAsTheyWereWhenLeadersChangeAndAreGoneWithTheirNode() throws Exception {
        start();
        for (int group : GROUPS) {
            write(partition(group, "old"), put("a", "before"), put("b", "before"));
        }
        List<RowCheckpoint> checkpoints = new ArrayList<>();
        for (TestCloud.Node node : cloud.nodes()) {
            checkpoints.add(await(node.stores.checkpoint()));
        }
        for (int group : GROUPS) {
            write(partition(group, "old"), put("a", "after"), delete("b"), put("c", "after"));
            write(partition(group, "new"), put("a", "after"));
        }
        TestCloud.Node former = cloud.leaderOf(1);
        former.storage().leadershipBan().impose("test", "it is told so");
        TestCloud.awaitThat("another node leads group 1", () -> cloud.leaderOf(1) != former);
        for (RowCheckpoint checkpoint : checkpoints) {
            await(checkpoint.renew());
            assertAsBefore(checkpoint);
        }

        ChunkHolds holds = new ChunkHolds(compute.stores.rowStore());
        assertEquals(checkpoints.size(), await(holds.read()).size());
        RowCheckpoint last = checkpoints.removeLast();
        checkpoints.forEach(RowCheckpoint::close);
        TestCloud.awaitThat("their holds have ended", () -> holds.read().toCompletableFuture().join().size() == 1);
        failure(CheckpointGoneException.class, checkpoints.getFirst().rows().scan(partition(0, "old"), ALL, ReadPoint.latest()));
        assertAsBefore(last);

        databasesOf(2).forEach(database -> database.dropIdle(System.nanoTime() + RowCheckpoint.LEASE.toNanos()));
        failure(CheckpointGoneException.class, last.rows().get(partition(2, "old"), bytes("a"), ReadPoint.latest()));
        failure(CheckpointGoneException.class, last.renew());

        for (TestCloud.Node node : List.copyOf(cloud.nodes())) {
            if (node != compute) {
                cloud.stop(node);
                Cluster.get(compute.system).manager().tell(new Down(node.system.address()));
            }
        }
        failure(CheckpointGoneException.class, last.rows().get(partition(1, "old"), bytes("a"), ReadPoint.latest()));
    }

    private void start() throws Exception {
        cloud = new TestCloud(root, "");
        cloud.level.learn(FormatLevel.BACKUPS);
        for (int number = 1; number <= 3; number++) {
            cloud.startStorage(number);
        }
        compute = cloud.startCompute(4);
        TestCloud.awaitThat("all nodes know three groups",
                () -> cloud.nodes().stream().allMatch(node -> node.stores.leaderBoard().groups().equals(Set.copyOf(GROUPS))));
        for (int group : GROUPS) {
            TestCloud.awaitThat("group " + group + " has three voters", () -> cloud.voters(group) == 3);
        }
    }

    private static void assertAsBefore(RowCheckpoint checkpoint) throws Exception {
        assertEquals(GROUPS, checkpoint.groups());
        RowStore rows = checkpoint.rows();
        for (int group : GROUPS) {
            PartitionId old = partition(group, "old");
            assertEquals("before", text(await(rows.get(old, bytes("a"), ReadPoint.at(Long.MAX_VALUE))).orElseThrow()));
            assertEquals(List.of("a", "b"), keys(await(rows.scan(old, ALL, ReadPoint.latest()))));
            assertEquals(List.of(),
                    keys(await(rows.scan(old, RowRange.ascending(new byte[0], new byte[0], 10), ReadPoint.latest()))));
            assertEquals(List.of(old), await(rows.partitions(group, PartitionKind.QUEUE, "", 10)));
        }
    }

    private List<RowDatabase> databasesOf(int group) {
        return cloud.nodes().stream()
                .flatMap(node -> node.storeNode.flatMap(storage -> storage.replica(group)).stream())
                .map(replica -> replica.keptCheckpoint(0, 0).database())
                .toList();
    }

    private void write(PartitionId partition, RowOp... ops) throws Exception {
        RowStore store = compute.stores.rowStore();
        await(store.commit(new RowBatch(partition, await(store.claim(partition)).epoch(), List.of(ops))));
    }

    private static PartitionId partition(int group, String name) {
        return new PartitionId(group, PartitionKind.QUEUE, name);
    }
}
