package io.lazuli.storage.store;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftPorts;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** How many groups a cloud gets, with real Raft. */
@Isolated("beside other clouds, a small machine cannot keep the leaders of so many groups")
@Tag(Area.STORE)
class GroupCountTest {

    private TestCloud cloud;

    @RegisterExtension
    final CloudReport report = new CloudReport(() -> cloud);

    @BeforeEach
    void prepare(@TempDir Path root) {
        cloud = new TestCloud(root, "");
        cloud.level.learn(FormatLevel.UNDERSTOOD.highest());
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Test
    void inANewCloudEachNodeLeadsAGroupAlsoWhenTheFounderIsGone() throws Exception {
        start(1, 2, 3, 4);
        awaitEachLeadsOne();
        cloud.stop(cloud.nodes().getFirst());
        start(5, 6);
        TestCloud.awaitThat("five nodes have five groups", () -> status().groups().size() == 5);
    }

    @Test
    void aReleasedCloudKeepsThreeGroupsUntilItsOwnerRaisesTheLimit() throws Exception {
        // A released version founds group 0 without the note of its founder.
        int raftPort = RaftPorts.unused();
        new StoreDirectory(cloud.directory(1)).home(0).create(List.of(new RaftPeer("127.0.0.1:" + raftPort)), 0);
        cloud.restart(1, raftPort);
        start(2, 3, 4);
        TestCloud.awaitThat("the replicas are spread", () -> cloud.nodes().stream().map(node -> node.storage().kept().size())
                .sorted().toList().equals(List.of(2, 2, 2, 3)));
        TestCloud.awaitThat("the limit is three", () -> status().maxGroups() == 3 && status().groups().size() == 3);

        cloud.configure("lazuli.store.max-groups = 64");
        for (int number = 1; number <= 4; number++) {
            TestCloud.Node node = cloud.nodes().getFirst();
            cloud.stop(node);
            cloud.restart(number, Integer.parseInt(node.storage().self().address().split(":")[1]));
            Cluster member = Cluster.get(cloud.nodes().getLast().system);
            TestCloud.awaitThat("the node is back", () -> member.selfMember().status().equals(MemberStatus.up()));
        }
        awaitEachLeadsOne();
    }

    private void start(int... numbers) throws IOException {
        for (int number : numbers) {
            cloud.startStorage(number);
        }
    }

    private void awaitEachLeadsOne() {
        TestCloud.awaitThat("each node leads one complete group", () ->
                cloud.nodes().stream().allMatch(node -> node.storage().led().size() == 1)
                        && status().groups().stream().filter(group -> group.replicas().size() == 3).count() == 4);
    }

    private StoreStatus status() {
        return cloud.nodes().getLast().stores.status().toCompletableFuture().join();
    }
}
