package io.lazuli.storage.store;

import static io.lazuli.storage.store.RowStoreContract.await;
import static io.lazuli.storage.store.RowStoreContract.bytes;
import static io.lazuli.storage.store.RowStoreContract.put;
import static io.lazuli.storage.store.RowStoreContract.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.testsupport.Area;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replicas move to nodes that join, with real Raft. */
@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORE)
class GrowingCloudTest {

    private static final int GROUPS = 3;

    @TempDir
    Path root;

    private TestCloud cloud;
    @RegisterExtension
    final CloudReport report = new CloudReport(() -> cloud);

    @BeforeEach
    void startThreeNodes() throws Exception {
        cloud = new TestCloud(root, "lazuli.store.max-groups = " + GROUPS);
        cloud.level.learn(FormatLevel.UNDERSTOOD.highest());
        for (int number = 1; number <= 3; number++) {
            cloud.startStorage(number);
        }
        TestCloud.awaitThat("all groups are there", () ->
                cloud.nodes().stream().allMatch(node -> node.storage().kept().equals(Set.of(0, 1, 2))));
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Test
    void aFourthNodeTakesItsShareAndNobodyKeepsWhatHasMoved() throws Exception {
        RowStore store = cloud.nodes().getFirst().stores.rowStore();
        for (int group = 0; group < GROUPS; group++) {
            PartitionId partition = partition(group);
            long epoch = await(store.claim(partition)).epoch();
            await(store.commit(new RowBatch(partition, epoch, List.of(put("key", "of group " + group)))));
        }
        TestCloud.Node fourth = cloud.startStorage(4);
        // Nine replicas on four nodes.
        TestCloud.awaitThat("they are spread", () -> fourth.storage().kept().size() == 2
                && cloud.nodes().stream().mapToInt(node -> node.storage().kept().size()).sum() == 3 * GROUPS);
        for (int group = 0; group < GROUPS; group++) {
            assertEquals(3, cloud.voters(group));
            for (TestCloud.Node node : cloud.nodes()) {
                assertEquals("of group " + group, text(await(
                        node.stores.rowStore().get(partition(group), bytes("key"), ReadPoint.latest())).orElseThrow()));
            }
        }
        // A replica is closed before its directory goes.
        TestCloud.awaitThat("nothing is left of what has moved", () -> cloud.nodes().stream().allMatch(
                node -> IntStream.range(0, GROUPS).allMatch(
                        group -> node.storage().kept().contains(group) == Files.exists(directory(node, group)))));
    }

    @Test
    void aNodeIsRemovedWhileItLivesAndAnotherOneWhenItIsDead() throws Exception {
        TestCloud.Node fourth = cloud.startStorage(4);
        TestCloud.Node first = cloud.nodes().getFirst();
        TestCloud.awaitThat("the removal is accepted", () -> isAccepted(fourth, retirement(first, false)));
        TestCloud.awaitThat("it holds nothing", () -> first.storage().kept().isEmpty());
        TestCloud.awaitThat("the others have all", () -> IntStream.range(0, GROUPS).allMatch(group -> cloud.voters(group) == 3));
        TestCloud.Node second = cloud.nodes().get(1);
        assertFalse(isAccepted(fourth, retirement(second, false)), "nobody could take its replicas");
        cloud.stop(first);
        cloud.stop(second);
        TestCloud.awaitThat("two copies are accepted", () -> isAccepted(fourth, retirement(second, true)));
        TestCloud.awaitThat("it is no voter any more", () ->
                IntStream.range(0, GROUPS).allMatch(group -> cloud.voters(group) == 2));
    }

    @Test
    void aDeadNodeIsReplacedAtOnceAndIsLikeAnyOtherWhenItIsBackWithoutItsData() throws Exception {
        TestCloud.Node third = cloud.nodes().getLast();
        int raftPort = Integer.parseInt(third.storage().self().address().split(":")[1]);
        TestCloud.Node first = cloud.nodes().getFirst();
        Retirement lost = new Retirement(third.storage().self().address(), third.id.value(), Retirement.Kind.REPLACED, false);
        assertFalse(isAccepted(first, lost), "it lives");
        cloud.stop(third);
        TestCloud.awaitThat("the replacement is accepted", () -> isAccepted(first, lost));
        TestCloud.Node fourth = cloud.startStorage(4);
        TestCloud.awaitThat("another node has its replicas", () -> fourth.storage().kept().size() == GROUPS
                && IntStream.range(0, GROUPS).allMatch(group -> cloud.voters(group) == 3));
        DurableFiles.deleteTree(cloud.directory(3));
        TestCloud.Node back = cloud.restart(3, raftPort);
        TestCloud.awaitThat("it has a share again", () -> back.storage().kept().size() == 2);
    }

    private static Retirement retirement(TestCloud.Node node, boolean fewerCopies) {
        return new Retirement(node.storage().self().address(), node.id.value(), Retirement.Kind.REMOVED, fewerCopies);
    }

    private static boolean isAccepted(TestCloud.Node asked, Retirement wish) {
        try {
            asked.stores.retire(wish).toCompletableFuture().join();
            return true;
        } catch (CompletionException e) {
            assertInstanceOf(RetirementRefusedException.class, e.getCause());
            return false;
        }
    }

    private Path directory(TestCloud.Node node, int group) {
        return cloud.directory(Integer.parseInt(node.id.value().substring("node-".length()))).resolve("group-" + group);
    }

    private static PartitionId partition(int group) {
        return new PartitionId(group, PartitionKind.MAP, "growing");
    }
}
