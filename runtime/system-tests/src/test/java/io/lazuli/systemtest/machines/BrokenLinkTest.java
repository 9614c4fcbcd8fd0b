package io.lazuli.systemtest.machines;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes cannot reach each other, and both reach the third. */
@Tag(Area.MACHINES)
class BrokenLinkTest {

    @Test
    void everyNodeNamesTheLinkAndNoRunningNodeIsGivenUp() {
        try (TestCloud cloud = TestCloud.start(3)) {
            cloud.awaitWhole();
            assertNull(cloud.admin().call(StatusApi.STATUS).links());

            cloud.setLinkBroken("node-1", "node-2", true);
            for (String node : cloud.nodeIds().reversed()) {
                String status = awaitNamedLink(cloud, node);
                for (String untrue : List.of("is gone", "node replace", "lazuli recover", "neither read nor written")) {
                    assertFalse(status.contains(untrue), status);
                }
            }
            for (String node : List.of("node-1", "node-2")) {
                String refusal = assertThrows(AdminException.class,
                        () -> cloud.admin("node-3").call(NodeApi.REPLACE, new NodeApi.OfNode(node))).getMessage();
                assertTrue(refusal.contains(node + " runs") || refusal.contains(node + " is running"), refusal);
            }

            cloud.setLinkBroken("node-1", "node-2", false);
            cloud.awaitStatus("the link is whole", status -> Cloud.isWhole(status, 3, 3) && !status.has("links"));
        }
    }

    /** A node that is downed does not answer until it has started again. */
    private static String awaitNamedLink(TestCloud cloud, String node) {
        AtomicReference<String> last = new AtomicReference<>();
        Await.until(() -> node + " names the link: " + last.get(), Await.PATIENCE, () -> {
            try {
                last.set(cloud.admin(node).get("/status").toString());
            } catch (AdminException | CliException starting) {
                last.set(starting.toString());
            }
            return last.get().contains("node-1 and node-2 cannot reach each other");
        });
        return last.get();
    }
}
