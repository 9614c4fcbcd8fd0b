package io.lazuli.storage.store.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.TestCloud;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import java.util.Map;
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

    private static FormatRow row(TestCloud.Node node) {
        return node.stores.rowStore().get(FormatRow.PARTITION, FormatRow.KEY, ReadPoint.latest())
                .toCompletableFuture().join()
                .map(FormatRow::decode).orElse(new FormatRow(0, Map.of()));
    }
}
