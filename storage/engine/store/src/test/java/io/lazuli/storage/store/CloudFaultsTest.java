package io.lazuli.storage.store;

import static io.lazuli.storage.store.RowStoreContract.await;
import static io.lazuli.storage.store.RowStoreContract.bytes;
import static io.lazuli.storage.store.RowStoreContract.freshPartition;
import static io.lazuli.storage.store.RowStoreContract.put;
import static io.lazuli.storage.store.RowStoreContract.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.ChecksummedText;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.disk.LeadershipBan;
import io.lazuli.storage.store.replica.Replica;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes come, stop and return while somebody writes: every commit succeeds, in order, and nothing acknowledged is missing. */
@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORE)
class CloudFaultsTest {

    private static final int IN_FLIGHT = 16;

    @TempDir
    Path root;

    private TestCloud cloud;
    @RegisterExtension
    final CloudReport report = new CloudReport(() -> cloud);

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Test
    void aGroupGrowsFromOneReplicaToThreeWhileItIsWritten() throws Exception {
        cloud = new TestCloud(root, "lazuli.store.max-groups = 1");
        TestCloud.Node first = cloud.startStorage(1);
        try (Writer writer = new Writer(first)) {
            writer.awaitCommits(200);
            cloud.startStorage(2);
            cloud.startStorage(3);
            TestCloud.awaitThat("the group has three voters", () -> cloud.voters(0) == 3);
            writer.awaitCommits(writer.acknowledged() + 200);
            writer.finish();
            cloud.nodes().forEach(writer::checkFrom);
        }
    }

    @Test
    void whenTheLeaderStopsAnotherTakesOverAndTheWriterNoticesNothing() throws Exception {
        cloud = new TestCloud(root, "lazuli.store { max-groups = 1, attempt-timeout = 1 s }");
        cloud.startStorage(1);
        cloud.startStorage(2);
        cloud.startStorage(3);
        TestCloud.awaitThat("the group has three voters", () -> cloud.voters(0) == 3);
        TestCloud.Node compute = cloud.startCompute(4);
        try (Writer writer = new Writer(compute)) {
            writer.awaitCommits(200);
            TestCloud.Node leader = cloud.leaderOf(0);
            cloud.stop(leader);
            writer.awaitCommits(writer.acknowledged() + 200);
            assertFalse(cloud.leaderOf(0).id.equals(leader.id));
            writer.finish();
            cloud.nodes().forEach(writer::checkFrom);
        }
    }

    @Test
    void leadershipsMoveAwayBeforeANodeLeavesAndTheWriterNoticesNothing() throws Exception {
        startThreeVoters();
        TestCloud.Node leader = cloud.leaderOf(0);
        TestCloud.Node other = cloud.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
        try (Writer writer = new Writer(other)) {
            writer.awaitCommits(100);
            // On a machine that stands still the others may just then count as dead, or not take over in time: it is asked again.
            TestCloud.awaitThat("another node leads", () -> {
                leader.storage().prepareLeave().toCompletableFuture().join();
                return cloud.leaderOf(0) != leader;
            });
            writer.awaitCommits(writer.acknowledged() + 100);
            writer.finish();
            cloud.nodes().forEach(writer::checkFrom);
        }
    }

    @Test
    void aNodeThatShouldLeadNothingHandsOverAndLeadsAgainWhenItMay() throws Exception {
        cloud = new TestCloud(root, "lazuli.store.max-groups = 3");
        cloud.startStorage(1);
        cloud.startStorage(2);
        cloud.startStorage(3);
        TestCloud.awaitThat("each node leads a group", () -> cloud.nodes().stream().allMatch(node -> node.storage().led().size() == 1));
        TestCloud.Node banned = cloud.leaderOf(0);
        LeadershipBan ban = banned.storage().leadershipBan();
        try (Writer writer = new Writer(cloud.nodes().getFirst())) {
            writer.awaitCommits(100);
            ban.impose("test", "a test says so");
            TestCloud.awaitThat("it leads nothing", () -> banned.storage().led().isEmpty());
            writer.awaitCommits(writer.acknowledged() + 100);
            ban.lift("test");
            TestCloud.awaitThat("it leads again", () -> !banned.storage().led().isEmpty());
            writer.finish();
            cloud.nodes().forEach(writer::checkFrom);
        }
    }

    @Test
    void aLeaderWhoseDiskHangsGivesWayAndTheWriterNoticesNothing() throws Exception {
        startThreeVoters();
        TestCloud.Node sick = cloud.leaderOf(0);
        Path probe = cloud.directory(numberOf(sick)).resolve("disk-probe");
        try (Writer writer = new Writer(cloud.nodes().getFirst())) {
            writer.awaitCommits(100);
            // To open a pipe that nobody reads takes for ever.
            Path pipe = root.resolve("pipe");
            assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
            Files.move(pipe, probe, StandardCopyOption.REPLACE_EXISTING);
            TestCloud.awaitThat("another node leads", () -> cloud.leaderOf(0) != sick);
            assertEquals("writes take more than 2 seconds", sick.storage().diskHealth().trouble().orElseThrow().what());
            writer.awaitCommits(writer.acknowledged() + 100);
            writer.finish();
            cloud.nodes().forEach(writer::checkFrom);
        } finally {
            Files.newInputStream(probe).close();
        }
    }

    @Test
    void whereAllShouldLeadNothingSomebodyLeadsAllTheSame() throws Exception {
        startThreeVoters();
        cloud.nodes().forEach(node -> node.storage().leadershipBan().impose("test", "a test says so"));
        TestCloud.Node compute = cloud.startCompute(4);
        try (Writer writer = new Writer(compute)) {
            writer.awaitCommits(100);
            cloud.stop(cloud.leaderOf(0));
            writer.awaitCommits(writer.acknowledged() + 100);
            writer.finish();
        }
    }

    @Test
    void aFollowerThatIsTooFarBehindGetsASnapshotAndServesIt() throws Exception {
        startThreeVoters();
        TestCloud.Node leader = cloud.leaderOf(0);
        TestCloud.Node follower = cloud.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
        int number = numberOf(follower);
        int raftPort = raftPortOf(follower);
        cloud.stop(follower);
        TestCloud.Node writing = cloud.leaderOf(0);
        try (Writer writer = new Writer(writing)) {
            // The log is cut behind the snapshot before the last one.
            for (int snapshots = 0; snapshots < 3; snapshots++) {
                writer.awaitCommits(writer.acknowledged() + 300);
                await(writing.storage().replica(0).orElseThrow().raft().snapshot());
            }
            ReadPoint last = writer.finish();
            TestCloud.Node returned = cloud.restart(number, raftPort);
            Replica replica = returned.storage().replica(0).orElseThrow();
            TestCloud.awaitThat("the follower has caught up", () -> replica.hasApplied(last.index()));
            writer.checkFrom(returned);
        }
    }

    @Test
    void aCloudThatStopsWholeHasEverythingWhenItStartsAgain() throws Exception {
        cloud = new TestCloud(root, "");
        int[] raftPorts = new int[4];
        for (int number = 1; number <= 3; number++) {
            raftPorts[number] = Integer.parseInt(cloud.startStorage(number).storage().self().address().split(":")[1]);
        }
        TestCloud.Node first = cloud.nodes().getFirst();
        TestCloud.awaitThat("all groups are there", () -> first.stores.leaderBoard().groups().equals(Set.of(0, 1, 2)));
        try (Writer writer = new Writer(first)) {
            writer.awaitCommits(300);
            writer.finish();
            cloud.close();
            for (int number = 1; number <= 3; number++) {
                cloud.restart(number, raftPorts[number]);
            }
            for (TestCloud.Node node : cloud.nodes()) {
                TestCloud.awaitThat("all groups are known again", () -> node.stores.leaderBoard().groups().equals(Set.of(0, 1, 2)));
                writer.checkFrom(node);
            }
        }
    }

    @Test
    void aNodeThatComesBackWithAnEmptyDiskGetsItsReplicaAgain() throws Exception {
        startThreeVoters();
        TestCloud.Node leader = cloud.leaderOf(0);
        TestCloud.Node emptied = cloud.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
        int number = numberOf(emptied);
        int raftPort = raftPortOf(emptied);
        try (Writer writer = new Writer(leader)) {
            writer.awaitCommits(200);
            cloud.stop(emptied);
            DurableFiles.deleteTree(cloud.directory(number));
            TestCloud.Node returned = cloud.restart(number, raftPort);
            TestCloud.awaitThat("it has a replica again", () -> returned.storage().replica(0).isPresent());
            ReadPoint last = writer.finish();
            TestCloud.awaitThat("the replica has caught up", () -> returned.storage().replica(0).orElseThrow().hasApplied(last.index()));
            TestCloud.awaitThat("the group has three voters again", () -> cloud.voters(0) == 3);
            writer.checkFrom(returned);
        }
    }

    @Test
    void aNodeWhoseDiskGotAnOlderCopyBackLosesItAndGetsANewReplica() throws Exception {
        startThreeVoters();
        TestCloud.Node leader = cloud.leaderOf(0);
        TestCloud.Node node = cloud.nodes().stream().filter(each -> each != leader).findFirst().orElseThrow();
        int number = numberOf(node);
        int raftPort = raftPortOf(node);
        Path copy = root.resolve("copy");
        try (Writer writer = new Writer(leader)) {
            writer.awaitCommits(200);
            cloud.stop(node);
            copyTree(cloud.directory(number), copy);
            String copied = storeOf(copy);
            TestCloud.Node since = cloud.restart(number, raftPort);
            writer.awaitCommits(writer.acknowledged() + 200);
            TestCloud.awaitThat("it takes part", () -> since.storage().replica(0).orElseThrow().raft().status().leader() != null);
            cloud.stop(since);
            DurableFiles.deleteTree(cloud.directory(number));
            Files.move(copy, cloud.directory(number));

            TestCloud.Node returned = cloud.restart(number, raftPort);
            TestCloud.awaitThat("the copy is out of use", () -> !storeOf(cloud.directory(number)).equals(copied));
            TestCloud.awaitThat("it has another replica", () -> returned.storage().replica(0).isPresent());
            ReadPoint last = writer.finish();
            TestCloud.awaitThat("the replica has caught up", () -> returned.storage().replica(0).orElseThrow().hasApplied(last.index()));
            TestCloud.awaitThat("the group has three voters again", () -> cloud.voters(0) == 3);
            TestCloud.awaitThat("the copy is deleted", () -> returned.storage().setAside().isEmpty());
            writer.checkFrom(returned);
        }
    }

    /** One group with three voters. */
    private void startThreeVoters() throws Exception {
        cloud = new TestCloud(root, "lazuli.store.max-groups = 1");
        for (int number = 1; number <= 3; number++) {
            cloud.startStorage(number);
        }
        TestCloud.awaitThat("the group has three voters", () -> cloud.voters(0) == 3);
    }

    private static int numberOf(TestCloud.Node node) {
        return Integer.parseInt(node.id.value().substring("node-".length()));
    }

    private static int raftPortOf(TestCloud.Node node) {
        return Integer.parseInt(node.storage().self().address().split(":")[1]);
    }

    /** What peers know it by. */
    private static String storeOf(Path directory) {
        try {
            return Files.readAllLines(directory.resolve("starts")).stream()
                    .filter(line -> !ChecksummedText.isWrapped(line)).findFirst().orElseThrow().split(" ")[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyTree(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file).toString()));
            }
        }
    }

    /** Commits row after row to one partition of group 0, several at a time, until told to finish; any failure is kept. */
    private static final class Writer implements AutoCloseable {

        private final PartitionId partition = freshPartition();
        private final RowStore store;
        private final Claim claim;
        private final Semaphore slots = new Semaphore(IN_FLIGHT);
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final AtomicReference<Throwable> failure = new AtomicReference<>();
        private final AtomicReference<ReadPoint> last = new AtomicReference<>();
        private final AtomicBoolean stop = new AtomicBoolean();
        private final CompletableFuture<Integer> submitted;

        Writer(TestCloud.Node node) throws Exception {
            store = node.stores.rowStore();
            claim = await(store.claim(partition));
            submitted = CompletableFuture.supplyAsync(this::write, work -> Thread.ofPlatform().daemon().start(work));
        }

        private int write() {
            int count = 0;
            while (!stop.get() && failure.get() == null) {
                slots.acquireUninterruptibly();
                int number = count++;
                store.commit(new RowBatch(partition, claim.epoch(), List.of(put("%08d".formatted(number), "" + number), put("last", "" + number))))
                        .whenComplete((at, failed) -> {
                            if (failed == null) {
                                // Before the commit counts: who has seen the count reads as of here.
                                last.set(at);
                                if (acknowledged.getAndIncrement() != number) {
                                    failure.compareAndSet(null, new AssertionError("commit " + number + " was answered out of order"));
                                }
                            } else {
                                failure.compareAndSet(null, failed);
                            }
                            slots.release();
                        });
            }
            return count;
        }

        int acknowledged() {
            return acknowledged.get();
        }

        void awaitCommits(int count) {
            TestCloud.awaitThat(count + " commits are acknowledged", () -> acknowledged.get() >= count || failure.get() != null);
            check();
        }

        ReadPoint finish() throws Exception {
            stop.set(true);
            int count = await(submitted);
            awaitCommits(count);
            return last.get();
        }

        void checkFrom(TestCloud.Node node) {
            try {
                assertEquals("" + (acknowledged.get() - 1), text(await(node.stores.rowStore().get(partition, bytes("last"), ReadPoint.latest())).orElseThrow()));
                byte[] from = bytes("");
                int expected = 0;
                while (expected < acknowledged.get()) {
                    RowPage page = await(node.stores.rowStore().scan(partition, RowRange.ascending(from, bytes("a"), 1_000), last.get()));
                    for (Row row : page.rows()) {
                        assertEquals("" + expected++, text(row.value()));
                    }
                    assertTrue(page.more() || expected == acknowledged.get(), "rows are missing from " + expected);
                    from = bytes("%08d".formatted(expected));
                }
            } catch (Exception e) {
                throw new AssertionError("from " + node.id, e);
            }
        }

        private void check() {
            if (failure.get() != null) {
                throw new CompletionException(failure.get());
            }
        }

        @Override
        public void close() {
            stop.set(true);
        }
    }
}
