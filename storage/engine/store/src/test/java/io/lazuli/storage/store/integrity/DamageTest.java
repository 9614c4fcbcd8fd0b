package io.lazuli.storage.store.integrity;

import static io.lazuli.storage.store.TestCloud.awaitThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.CloudReport;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.TestCloud;
import io.lazuli.storage.store.TestSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.local.SetAsideReplicas.Cause;
import io.lazuli.storage.store.local.StoreDamage;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftCluster;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.RaftIntegrity;
import io.lazuli.storage.store.raft.RaftPorts;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.storage.store.replica.Replica;
import io.lazuli.storage.store.replica.ReplicaHome;
import io.lazuli.storage.store.rows.RocksResources;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.rocksdb.WriteBatch;

/** Files of real replicas are damaged. {@code -Dlazuli.seed} repeats a run. */
@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORE)
class DamageTest {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.QUEUE, "damaged");
    private static final String ONE_GROUP = "lazuli.store.max-groups = 1\n";
    private static final int VALUE_BYTES = 1000;
    /** Each opening of a log adds a table file, and ten files start a compaction. */
    private static final int OPENINGS_UNTIL_COMPACTION = 11;
    /** One file of each part of a replica, and each damage once. */
    private static final Map<String, Damage> SHORT_PLAN = Map.of(
            "group-N/raft/log/N.log", Damage.TRUNCATE,
            "group-N/raft/meta/raft_meta", Damage.DELETE,
            "group-N/raft/snapshot/snapshot_N/seal", Damage.ZERO,
            "group-N/rows/rows-N/N.sst", Damage.CHANGE);

    private enum Damage {
        CHANGE, TRUNCATE, ZERO, DELETE
    }

    @TempDir
    Path root;
    private final Random random = new Random(TestSeed.get());
    private final List<byte[]> acknowledged = new ArrayList<>();
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private TestCloud cloud;
    @RegisterExtension
    final CloudReport report = new CloudReport(() -> cloud);

    @AfterEach
    void close() {
        if (cloud != null) {
            cloud.close();
        }
    }

    @Test
    void aLoneNodeHasAllWritesOrRefusesWhateverFileIsDamaged() throws Exception {
        start(1, "");
        writeAroundSnapshots();
        Path image = root.resolve("image");
        copy(cloud.directory(1), image);
        cloud.stop(node(1));
        for (Map.Entry<String, Path> kind : kinds(image).entrySet()) {
            StringBuilder row = new StringBuilder("%-56s".formatted(kind.getKey()));
            for (Damage damage : Damage.values()) {
                Path store = root.resolve("trial");
                DurableFiles.deleteTree(store);
                copy(image, store);
                damage(store.resolve(kind.getValue()), damage);
                row.append("%-20s".formatted(damage + ": " + startAlone(store, kind.getKey() + " " + damage)));
            }
            System.out.println(row);
        }
    }

    private String startAlone(Path store, String trial) throws Exception {
        StoreNode node;
        try (RaftHost host = RaftPorts.start(RaftCluster.settings(ports.get(1), ""), Starts.untold())) {
            try {
                new StoreDirectory(store).countStart(DiskCapacity.unlimited(), cloud.level, true);
                node = StoreNode.start(TestSettings.defaults(), new NodeId("node-1"), host.self().address(), store, false,
                        host::open, DiskCapacity.unlimited(), true);
            } catch (DamagedFileException refusal) {
                assertTrue(refusal.getMessage().startsWith(store.toString()), trial + ": " + refusal.getMessage());
                assertTrue(Files.exists(store.resolve("group-0")), trial);
                return "refuses";
            }
            try (node) {
                awaitThat(trial + ": it leads", () -> node.leads(0));
                Replica replica = node.replica(0).orElseThrow();
                replica.machine().database().verify(bytes -> { });
                if (replica.machine().isDamaged()) {
                    new ReplicaRepairs(node).rebuildRows(replica.raft());
                    awaitThat(trial + ": it leads again", () -> node.leads(0));
                }
                assertHasAll(node, trial);
                return node.damage().repairs() > 0 ? "rebuilds" : "has all";
            }
        }
    }

    @Test
    void aTornEndBehindTheMarkIsNoDamage() throws Exception {
        start(1, "");
        write(node(1), 20);
        Path image = root.resolve("image");
        copy(cloud.directory(1), image);
        Path log = image.resolve(kinds(image).get("group-N/raft/log/N.log"));
        int syncedBytes = (int) Files.size(log);
        List<byte[]> synced = List.copyOf(acknowledged);
        write(node(1), 20);
        byte[] later = Files.readAllBytes(cloud.directory(1).resolve(image.relativize(log)));
        cloud.stop(node(1));
        acknowledged.retainAll(synced);
        for (int cut = 0; cut < 10; cut++) {
            Path store = root.resolve("cut-" + cut);
            copy(image, store);
            Path torn = Files.write(store.resolve(image.relativize(log)), later);
            try (RandomAccessFile file = new RandomAccessFile(torn.toFile(), "rw")) {
                file.seek(random.nextInt(syncedBytes, later.length));
                file.write(new byte[512]);
                file.setLength(random.nextInt(syncedBytes, later.length));
            }
            assertEquals("has all", startAlone(store, "cut " + cut));
        }
    }

    @Test
    void oneOfThreeNodesEndsAsASoundCopyWhateverFileIsDamaged() throws Exception {
        start(3, "lazuli.store.scrub.interval = 1s");
        writeAroundSnapshots();
        List<String> kinds = new ArrayList<>(kinds(cloud.directory(3)).keySet());
        assertTrue(kinds.containsAll(SHORT_PLAN.keySet()), kinds.toString());
        Collections.shuffle(kinds, random);
        // The long form takes each kind with each damage.
        boolean all = LongForm.isOn();
        for (String kind : all ? kinds : kinds.stream().filter(SHORT_PLAN::containsKey).toList()) {
            for (Damage damage : all ? List.of(Damage.values()) : List.of(SHORT_PLAN.get(kind))) {
                writeAroundSnapshots();
                cloud.stop(node(3));
                Path file = kinds(cloud.directory(3)).get(kind);
                if (file != null) {
                    damage(cloud.directory(3).resolve(file), damage);
                }
                long startNanos = System.nanoTime();
                StoreNode returned = restart(3).storage();
                awaitSound(returned, kind + " " + damage);
                System.out.printf("%-56s%-10s%-10s%.1f s%n", kind, damage, file == null ? "absent"
                        : returned.damage().repairs() > 0 ? "repaired" : "harmless", (System.nanoTime() - startNanos) / 1e9);
            }
        }
    }

    @Test
    void aReplicaWithAShortenedLogDoesNotVoteAndNoWriteIsLost() throws Exception {
        start(3, "");
        write(node(1), 5);
        cloud.stop(node(3));
        write(node(1), 80);
        cloud.stop(node(1));
        cloud.stop(node(2));
        damage(cloud.directory(2).resolve(kinds(cloud.directory(2)).get("group-N/raft/log/N.log")), Damage.ZERO);
        StoreNode shortened = restart(2).storage();
        restart(3);
        assertEquals(Set.of(), shortened.kept());
        assertEquals(Set.of(0), shortened.setAside().groups(Cause.DAMAGED));
        assertTrue(shortened.damage().findings().getFirst().what().contains(".log is damaged"));
        restart(1);
        awaitSound(shortened, "node 2");
    }

    @Test
    void aReplicaWithDamageAmongItsTruncatedEntriesIsReplaced() throws Exception {
        start(3, "lazuli.store.scrub.interval = 1s");
        Path file = fileOfTruncatedEntries(3);
        flip(file, Files.size(file) / 2);

        StoreNode damaged = node(3).storage();
        awaitThat("it is replaced", () -> damaged.damage().repairs() > 0);
        awaitSound(damaged, "node 3");
    }

    @Test
    void twoReplicasWithDamageAmongTheirTruncatedEntriesKeepTheMajority() throws Exception {
        start(3, "");
        List<Path> files = List.of(fileOfTruncatedEntries(2), fileOfTruncatedEntries(3));
        cloud.stop(node(1));
        for (Path file : files) {
            flip(file, Files.size(file) / 2);
        }
        for (TestCloud.Node damaged : List.of(node(2), node(3))) {
            assertTrue(damaged.storage().raft(0).orElseThrow().integrity().logFileDamage().isPresent());
        }
        StoreNode sound = restart(1).storage();
        write(node(2), 1);
        awaitSound(sound, "node 1");

        for (TestCloud.Node damaged : List.of(node(2), node(3))) {
            new ReplicaChecks(damaged.storage(), damaged.stores.rowStore(), Long.MAX_VALUE)
                    .scrub(damaged.storage().replica(0).orElseThrow());
            assertEquals(List.of(StoreDamage.Kind.LOG),
                    damaged.storage().damage().findings().stream().map(StoreDamage.Finding::kind).toList());
        }
        write(node(1), 5);
    }

    @Test
    void aReplicaThatHasFoundAnUnreadableEntryIsNotReliedOn() throws Exception {
        start(3, "");
        write(node(1), 200);
        awaitSound(node(2).storage(), "node 2");
        cloud.stop(node(2));
        StoreNode damaged = restart(2).storage();
        awaitSound(damaged, "node 2");
        RaftIntegrity asking = node(3).storage().raft(0).orElseThrow().integrity();
        awaitThat("it is relied on", () -> await(asking.isSound(damaged.self())));
        Path file = cloud.directory(2).resolve(kinds(cloud.directory(2)).get("group-N/raft/log/N.sst"));
        flip(file, Files.size(file) / 2);

        assertThrows(DamagedFileException.class, () -> damaged.raft(0).orElseThrow().integrity().verifyLog(bytes -> { }));

        assertFalse(await(asking.isSound(damaged.self())));
    }

    @Test
    void aLoneNodeWithDamageAmongItsTruncatedEntriesWarnsAndTakesWrites() throws Exception {
        start(1, "lazuli.store.scrub.interval = 1s");
        Path file = fileOfTruncatedEntries(1);
        flip(file, Files.size(file) / 2);

        for (int opening = 0; opening < OPENINGS_UNTIL_COMPACTION; opening++) {
            cloud.stop(node(1));
            write(restart(1), 5);
        }

        StoreNode damaged = node(1).storage();
        awaitThat("it names the file", () -> damaged.damage().findings().stream()
                .anyMatch(one -> one.kind() == StoreDamage.Kind.LOG && one.what().contains(file.toString())));
        write(node(1), 5);
        assertHasAll(damaged, "node 1");
    }

    /** Makes a table file of the node's log whose entries a snapshot covers. */
    private Path fileOfTruncatedEntries(int number) throws IOException {
        write(node(1), 200);
        awaitSound(node(number).storage(), "node " + number);
        cloud.stop(node(number));
        restart(number);
        Path file = cloud.directory(number).resolve(kinds(cloud.directory(number)).get("group-N/raft/log/N.sst"));
        writeAroundSnapshots();
        return file;
    }

    @Test
    void aReplicaThatContradictsItsGroupIsKept() throws Exception {
        contradict(false);
    }

    @Test
    void aReplicaThatContradictsTheSnapshotOfItsGroupIsKept() throws Exception {
        contradict(true);
    }

    private void contradict(boolean bySnapshot) throws Exception {
        start(3, "");
        write(node(1), 10);
        awaitSound(node(2).storage(), "node 2");
        awaitSound(node(3).storage(), "node 3");
        cloud.stop(node(3));
        write(node(1), 1);
        copy(cloud.directory(2), root.resolve("older"));
        List<byte[]> common = List.copyOf(acknowledged);
        write(node(1), 25);
        awaitSound(node(1).storage(), "node 1");
        cloud.stop(node(1));
        cloud.stop(node(2));
        DurableFiles.deleteTree(cloud.directory(2));
        Files.move(root.resolve("older"), cloud.directory(2));
        restart(2);
        restart(3);
        acknowledged.retainAll(common);
        write(node(2), 3);
        if (bySnapshot) {
            writeAroundSnapshots();
        }
        StoreNode returned = restart(1).storage();
        awaitThat("it is set aside", () -> !returned.setAside().groups(Cause.DIVERGED).isEmpty());
        awaitSound(returned, "node 1");
        Path kept = cloud.directory(1).resolve("diverged-0-1/rows");
        try (RocksResources resources = new RocksResources(TestSettings.defaults(), 0);
                RowDatabase rows = RowDatabase.openUncompacted(kept, resources, true)) {
            assertEquals(VALUE_BYTES, rows.get(PartitionPrefix.of(PARTITION).rowKey(key(common.size() + 24))).length);
        }
        assertEquals(List.of(StoreDamage.Kind.DIVERGED), returned.damage().findings().stream().map(one -> one.kind()).toList());
    }

    @Test
    void aLeaderWithDamagedRowsKeepsItsVoteAndFetchesSoundOnes() throws Exception {
        start(3, "");
        writeAroundSnapshots();
        TestCloud.Node leader = cloud.leaderOf(0);
        Path store = cloud.directory(Integer.parseInt(leader.id.value().substring("node-".length())));
        int incarnation = new ReplicaHome(store.resolve("group-0")).incarnation();
        long startNanos = System.nanoTime();
        damageRows(store);
        for (int i = 0; i < acknowledged.size(); i++) {
            assertArrayEquals(acknowledged.get(i), read(leader, i).orElseThrow());
        }
        awaitThat("the rows are rebuilt", () -> leader.storage().damage().repairs() > 0);
        awaitSound(leader.storage(), "the leader");
        System.out.printf("three sound copies %.1f s after the bit changed%n", (System.nanoTime() - startNanos) / 1e9);
        assertEquals(incarnation, new ReplicaHome(store.resolve("group-0")).incarnation());
    }

    @Test
    void aReplicaWhoseRowsAndSnapshotAreGoneVotesUntilItHasSoundOnes() throws Exception {
        start(3, "");
        writeAroundSnapshots();
        cloud.stop(node(3));
        try (Stream<Path> files = Files.walk(cloud.directory(3))) {
            for (Path file : files.filter(one -> one.toString().matches(".*/(rows-\\d+|state)/.*\\.sst")).toList()) {
                Files.delete(file);
            }
        }
        cloud.stop(node(2));
        StoreNode returned = restart(3).storage();
        write(node(1), 5);
        awaitSound(returned, "node 3");
        assertTrue(returned.damage().repairs() > 0);
    }

    @Test
    void withoutASoundCopyTheRestIsServedAndTheErrorNamesTheWayOut() throws Exception {
        start(1, "");
        writeAroundSnapshots();
        damageRows(cloud.directory(1));
        List<String> errors = new ArrayList<>();
        for (int i = 0; i < acknowledged.size(); i++) {
            try {
                assertArrayEquals(acknowledged.get(i), read(node(1), i).orElseThrow());
            } catch (CompletionException e) {
                assertTrue(((StoreUnavailableException) e.getCause()).isDamaged());
                errors.add(e.getCause().getMessage());
            }
        }
        assertTrue(!errors.isEmpty() && errors.size() < acknowledged.size() / 2, errors.size() + " reads failed");
        assertTrue(errors.getFirst().contains(".sst") && errors.getFirst().contains("lazuli recover"), errors.getFirst());
        write(node(1), 1);
        assertThrows(CompletionException.class, node(1).storage().raft(0).orElseThrow().snapshot().toCompletableFuture()::join);
    }

    @Test
    void rowsThatDifferFromThoseOfTheMajorityAreKeptAndReplaced() throws Exception {
        start(3, "lazuli.store.digest-interval = 1s");
        write(node(1), 10);
        StoreNode odd = node(3).storage();
        awaitSound(odd, "node 3");
        try (WriteBatch batch = new WriteBatch()) {
            batch.put(PartitionPrefix.of(PARTITION).rowKey(key(0)), new byte[1]);
            odd.replica(0).orElseThrow().machine().database().write(batch);
        }
        awaitThat("it is set aside", () -> !odd.setAside().groups(Cause.DIVERGED).isEmpty());
        awaitSound(odd, "node 3");
        assertTrue(node(1).storage().setAside().isEmpty() && node(2).storage().setAside().isEmpty());
    }

    /** A transfer takes seconds, and a snapshot is due each second. */
    @Test
    void aLargeReplicaCatchesUpUnderSteadyWrites() throws Exception {
        start(2, "lazuli.store.raft { snapshot-after-log = 64 KiB, max-snapshot-per-second = 1 MiB }");
        Claim claim = await(node(1).stores.rowStore().claim(PARTITION));
        while (acknowledged.size() < 5000) {
            commit(node(1), claim, 500);
        }
        snapshot(cloud.leaderOf(0).storage());
        snapshot(cloud.leaderOf(0).storage());
        StoreNode joiner = cloud.startStorage(3).storage();
        awaitThat("it is a voter", () -> {
            commit(node(1), claim, 10);
            return joiner.raft(0).filter(raft -> raft.integrity().isVoter()).isPresent();
        });
        awaitSound(joiner, "the joiner");
    }

    private void start(int nodes, String overrides) throws IOException {
        cloud = new TestCloud(root, ONE_GROUP + overrides);
        cloud.level.learn(FormatLevel.INTEGRITY);
        for (int number = 1; number <= nodes; number++) {
            ports.put(number, Integer.valueOf(cloud.startStorage(number).storage().self().address().split(":")[1]));
        }
        awaitThat("the group has its voters", () -> cloud.voters(0) == nodes);
    }

    private TestCloud.Node node(int number) {
        return cloud.nodes().stream().filter(node -> node.id.value().equals("node-" + number)).findFirst().orElseThrow();
    }

    private TestCloud.Node restart(int number) throws IOException {
        return cloud.restart(number, ports.get(number));
    }

    /** Afterwards each replica has a cut log with entries, a snapshot and table files. */
    private void writeAroundSnapshots() {
        for (int round = 0; round < 2; round++) {
            write(cloud.leaderOf(0), 40);
            for (TestCloud.Node node : cloud.nodes()) {
                awaitSound(node.storage(), node.id.value());
                snapshot(node.storage());
            }
        }
        write(cloud.leaderOf(0), 20);
    }

    /** The library refuses while it takes one by itself. */
    private static void snapshot(StoreNode node) {
        awaitThat("a snapshot is taken", () -> node.raft(0).orElseThrow().snapshot()
                .handle((taken, failure) -> failure == null).toCompletableFuture().join());
    }

    private void write(TestCloud.Node through, int rows) {
        Claim claim = await(through.stores.rowStore().claim(PARTITION));
        for (int i = 0; i < rows; i++) {
            commit(through, claim, 1);
        }
    }

    private void commit(TestCloud.Node through, Claim claim, int rows) {
        List<RowOp> ops = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            ops.add(new RowOp.Put(key(acknowledged.size()), value));
            acknowledged.add(value);
        }
        await(through.stores.rowStore().commit(new RowBatch(PARTITION, claim.epoch(), ops)));
    }

    /** The stack of a failure shows the step of the test, which that of the store's own exception does not. */
    private static <T> T await(CompletionStage<T> call) {
        try {
            return call.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new CompletionException(e.getCause());
        }
    }

    private static Optional<byte[]> read(TestCloud.Node through, int number) {
        return await(through.stores.rowStore().get(PARTITION, key(number), ReadPoint.latest()));
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /** It is a voter with all acknowledged rows, all its files verify, and nothing waits for a repair. */
    private void awaitSound(StoreNode node, String trial) {
        long index = await(cloud.leaderOf(0).stores.rowStore().claim(new PartitionId(0, PartitionKind.QUEUE, "probe")))
                .at().index();
        awaitThat(trial + " is sound", () -> node.replica(0).filter(replica -> {
            try {
                replica.machine().database().verify(bytes -> { });
                return replica.raft().integrity().verifySnapshot(bytes -> { }) && replica.hasApplied(index)
                        && replica.raft().integrity().isVoter() && node.setAside().awaitingSuccessor().isEmpty()
                        && node.damage().findings().stream().allMatch(one -> one.kind() == StoreDamage.Kind.DIVERGED);
            } catch (IOException closedMeanwhile) {
                return false;
            }
        }).isPresent());
        assertHasAll(node, trial);
    }

    private void assertHasAll(StoreNode node, String trial) {
        RowStateMachine rows = node.replica(0).orElseThrow().machine();
        assertFalse(rows.isDamaged(), trial);
        for (int i = 0; i < acknowledged.size(); i++) {
            assertArrayEquals(acknowledged.get(i), rows.get(PartitionPrefix.of(PARTITION), key(i)), trial + ", row " + i);
        }
    }

    /** One bit among the values of the newest table file. The snapshot shares it, and no block of it is cached yet. */
    private void damageRows(Path store) throws IOException {
        Path rows = store.resolve("group-0/rows");
        Path file = DurableFiles.list(rows.resolve(Files.readString(rows.resolve("current")))).stream()
                .filter(one -> one.toString().endsWith(".sst")).max(Comparator.naturalOrder()).orElseThrow();
        flip(file, Files.size(file) / 2);
    }

    /** The largest file of each kind, which is its path with N for each number. */
    private static Map<String, Path> kinds(Path store) throws IOException {
        Map<String, Path> kinds = new TreeMap<>();
        try (Stream<Path> files = Files.walk(store)) {
            files.filter(Files::isRegularFile).sorted(Comparator.comparingLong(file -> file.toFile().length()))
                    .map(store::relativize).forEach(file -> kinds.put(file.toString().replaceAll("[0-9]+", "N"), file));
        }
        return kinds;
    }

    private void damage(Path file, Damage damage) throws IOException {
        int bytes = (int) Files.size(file);
        switch (damage) {
            case CHANGE -> flip(file, random.nextInt(Math.max(bytes, 1)));
            case ZERO -> Files.write(file, new byte[bytes]);
            case DELETE -> Files.delete(file);
            case TRUNCATE -> {
                try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
                    content.setLength(random.nextInt(Math.max(bytes, 1)));
                }
            }
        }
    }

    private void flip(Path file, long offset) throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.seek(offset);
            int old = content.read();
            content.seek(offset);
            content.write(old ^ 1 << random.nextInt(Byte.SIZE));
        }
    }

    /** What a kill of an idle node would leave. */
    private static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file).toString()));
            }
        }
    }
}
