package io.lazuli.storage.store.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.TestCloud;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORE)
class FormatUpgraderTest {

    private static final int LEVEL = FormatLevel.UNDERSTOOD.lowest();
    private static final FormatRange OLD = new FormatRange(LEVEL, LEVEL);
    private static final FormatRange NEW = new FormatRange(LEVEL, LEVEL + 1);

    @TempDir
    Path directory;

    @Test
    void theLevelRisesWhenTheLastOldNodeIsRenewedAndIsKeptOverAStopOfTheCloud() throws Exception {
        int[] raftPorts = new int[4];
        try (TestCloud cloud = new TestCloud(directory, "lazuli.store.max-groups = 1")) {
            for (int number = 1; number <= 3; number++) {
                cloud.announce(number == 1 ? OLD : NEW);
                String address = cloud.startStorage(number).storage().self().address();
                raftPorts[number] = Integer.parseInt(address.split(":")[1]);
            }
            TestCloud.Node second = cloud.nodes().get(1);
            TestCloud.awaitThat("three nodes have announced", () -> row(second).storageNodes().size() == 3);
            assertEquals(LEVEL, row(second).level());
            assertEquals(Set.of(OLD, NEW), Set.copyOf(row(second).storageNodes().values()));

            TestCloud.awaitThat("three replicas", () -> cloud.voters(0) == 3);
            cloud.stop(cloud.nodes().getFirst());
            cloud.announce(NEW);
            cloud.restart(1, raftPorts[1]);
            TestCloud.awaitThat("the level has risen", () -> row(second).level() == LEVEL + 1);
        }
        try (TestCloud cloud = new TestCloud(directory, "lazuli.store.max-groups = 1")) {
            cloud.announce(NEW);
            for (int number = 1; number <= 3; number++) {
                cloud.restart(number, raftPorts[number]);
            }
            assertEquals(LEVEL + 1, row(cloud.nodes().getLast()).level());
        }
    }

    @Test
    void aHoldOutlivesARestartAndKeepsTheLevelUntilItEnds() throws Exception {
        int raftPort;
        try (TestCloud cloud = new TestCloud(directory, "lazuli.store.max-groups = 1")) {
            cloud.announce(OLD);
            TestCloud.Node node = cloud.startStorage(1);
            raftPort = Integer.parseInt(node.storage().self().address().split(":", 2)[1]);
            TestCloud.awaitThat("the node has announced", () -> row(node).storageNodes().containsValue(OLD));
            hold(node, true);
        }
        try (TestCloud cloud = new TestCloud(directory, "lazuli.store.max-groups = 1")) {
            cloud.announce(NEW);
            cloud.restart(1, raftPort);
            TestCloud.Node node = cloud.nodes().getFirst();
            TestCloud.awaitThat("the new version is known", () -> row(node).storageNodes().containsValue(NEW));
            assertEquals(LEVEL, row(node).level());

            hold(node, false);
            TestCloud.awaitThat("the level has risen", () -> row(node).level() == LEVEL + 1);
        }
    }

    private static void hold(TestCloud.Node node, boolean held) {
        new CommitLoop(5, Backoff.linear(10, 100), fenced -> fenced)
                .writeBlocking(node.stores.rowStore(), FormatRow.PARTITION, Optional.empty(), List.of(FormatHold.set(held)));
    }

    private static FormatRow row(TestCloud.Node node) {
        return node.stores.rowStore().get(FormatRow.PARTITION, FormatRow.KEY, ReadPoint.latest())
                .toCompletableFuture().join()
                .map(FormatRow::decode).orElse(new FormatRow(0, Map.of()));
    }
}
