package io.lazuli.storage.store.recovery;

import static io.lazuli.storage.store.RowStoreContract.await;
import static io.lazuli.storage.store.RowStoreContract.bytes;
import static io.lazuli.storage.store.RowStoreContract.put;
import static io.lazuli.storage.store.RowStoreContract.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.TestCloud;
import io.lazuli.storage.store.TestSettings;
import io.lazuli.storage.store.raft.SalvagedLog.Stretch;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store is made anew from the directory of a replica, with real Raft before and after. */
class RecoveredStoreTest {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.QUEUE, "account-1");
    private static final List<String> ALL = List.of("in the snapshot", "only in the log");

    @TempDir
    private static Path old;
    @TempDir
    private Path root;

    /** Leaves the rows as a crash does: as of the snapshot. */
    @BeforeAll
    static void writeAndCrash() throws Exception {
        try (TestCloud cloud = new TestCloud(old, "")) {
            TestCloud.Node node = cloud.startStorage(1);
            write(node, ALL.getFirst());
            await(node.storage().replica(0).orElseThrow().raft().snapshot());
            write(node, ALL.getLast());
        }
        Path rows = old.resolve("node-1/group-0/rows/rows-1");
        DurableFiles.deleteTree(rows);
        DurableFiles.ensureDirectory(rows);
        try (Stream<Path> files = Files.walk(old.resolve("node-1/group-0/raft/snapshot"))) {
            for (Path file : files.filter(one -> one.getParent().endsWith("state")).toList()) {
                Files.copy(file, rows.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void itServesTheWholeLogAtAnyAddressAndGivesItToNewVoters() throws Exception {
        Map<Path, String> before = contents(old);
        try (TestCloud cloud = new TestCloud(root, "lazuli.store.max-groups = 1")) {
            try (RecoveredStore store = RecoveredStore.open(
                    cloud.directory(1), TestSettings.defaults(), SurvivingReplica.in(old.resolve("node-1")), 1, false)) {
                store.finish(FormatLevel.UNDERSTOOD.highest());
            }
            assertEquals(before, contents(old));

            TestCloud.Node first = cloud.startStorage(1);
            long index = write(first, "written later").index();
            int port = Integer.parseInt(first.storage().self().address().split(":")[1]);
            cloud.stop(first);
            cloud.restart(1, port);
            TestCloud.Node second = cloud.startStorage(2);
            TestCloud.awaitThat("both groups have two voters", () -> cloud.voters(0) == 2 && cloud.voters(1) == 2);
            TestCloud.awaitThat("the new voter has all", () -> second.storage().replica(0).orElseThrow().hasApplied(index));
        }
        assertEquals(List.of(ALL.getFirst(), ALL.getLast(), "written later"), keys(root.resolve("node-2")));
    }

    @Test
    void theSnapshotTakesThePlaceOfDamagedRows() throws Exception {
        Path copy = copyOfOld();
        for (Path file : DurableFiles.list(copy.resolve("group-0/rows/rows-1"))) {
            if (file.toString().endsWith(".sst")) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[10] ^= 1;
                Files.write(file, bytes);
            }
        }
        assertEquals(ALL, keys(copy));
        assertTrue(SurvivingReplica.in(copy).getFirst().remarks().getFirst().startsWith("its rows cannot be read"));
    }

    @Test
    void rowsWithoutALogAreStillTakenAlsoIfTheyWereSetAside() throws Exception {
        Path copy = copyOfOld();
        DurableFiles.deleteTree(copy.resolve("group-0/raft/log"));
        Files.move(copy.resolve("group-0"), copy.resolve("outdated-0"));
        assertEquals(List.of(ALL.getFirst()), keys(copy));
        assertEquals(2, SurvivingReplica.in(copy).getFirst().remarks().size());
    }

    @Test
    void aHigherTermGoesBeforeALongerLogButNotBeforeWhatIsCommitted() {
        SurvivingReplica longer = replica(10, new Stretch(2, 1, 90));
        SurvivingReplica later = replica(10, new Stretch(2, 1, 40), new Stretch(3, 41, 50));
        SurvivingReplica withoutLog = replica(70);
        assertEquals(later, GroupHistory.of(List.of(longer, later)).orElseThrow().newest());
        assertEquals(withoutLog, GroupHistory.of(List.of(later, withoutLog)).orElseThrow().newest());
        assertEquals(Optional.empty(), GroupHistory.of(List.of(replica(0))));
    }

    @Test
    void anotherLogFillsAHoleOnlyWithEntriesOfTheSameHistory() {
        SurvivingReplica holed = replica(10, new Stretch(2, 1, 20), new Stretch(4, 31, 50));
        GroupHistory filled = GroupHistory.of(List.of(holed, replica(0, new Stretch(2, 1, 25), new Stretch(4, 26, 35))))
                .orElseThrow();
        assertEquals(List.of(), filled.holes());
        GroupHistory unfilled = GroupHistory.of(List.of(holed, replica(0, new Stretch(2, 1, 20), new Stretch(3, 21, 35))))
                .orElseThrow();
        assertEquals(List.of(new GroupHistory.Hole(21, 30, false)), unfilled.holes());
    }

    @Test
    void aChangedBitInTheLogCostsOneEntryAndIsNamed() throws Exception {
        try (TestCloud cloud = new TestCloud(root, "")) {
            RowStore store = cloud.startStorage(1).stores.rowStore();
            long epoch = await(store.claim(PARTITION)).epoch();
            for (int i = 100; i < 200; i++) {
                await(store.commit(new RowBatch(PARTITION, epoch, List.of(put("key-" + i, "")))));
            }
        }
        DurableFiles.deleteTree(root.resolve("node-1/group-0/rows"));
        for (Path file : DurableFiles.list(root.resolve("node-1/group-0/raft/log"))) {
            byte[] bytes = Files.readAllBytes(file);
            int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("key-120");
            if (at >= 0) {
                bytes[at] ^= 1;
                Files.write(file, bytes);
            }
        }
        try (RecoveredStore store = RecoveredStore.open(
                root.resolve("trial"), TestSettings.defaults(), SurvivingReplica.in(root.resolve("node-1")), 0, true)) {
            List<String> keys = new ArrayList<>();
            store.scan(PARTITION, bytes(""), null, row -> keys.add(text(row.key())));
            assertEquals(IntStream.range(100, 200).filter(i -> i != 120).mapToObj(i -> "key-" + i).toList(), keys);
            assertEquals(1, store.history(0).orElseThrow().holes().size());
            assertEquals(1, store.hitIn(PARTITION).size());
        }
    }

    private SurvivingReplica replica(long applied, Stretch... entries) {
        Stretch end = entries.length == 0 ? new Stretch(0, 0, applied) : entries[entries.length - 1];
        return new SurvivingReplica(0, root, List.of(new SurvivingRows(root, applied, true, 1)), List.of(entries),
                new Position(end.term(), end.last()), applied, new Position(0, 0), 3, Optional.empty(), List.of());
    }

    private static ReadPoint write(TestCloud.Node node, String key) throws Exception {
        RowStore store = node.stores.rowStore();
        return await(store.commit(new RowBatch(PARTITION, await(store.claim(PARTITION)).epoch(), List.of(put(key, "")))));
    }

    private List<String> keys(Path directory) throws IOException {
        List<String> keys = new ArrayList<>();
        try (RecoveredStore store =
                RecoveredStore.open(root.resolve("trial"), TestSettings.defaults(), SurvivingReplica.in(directory), 0, true)) {
            store.scan(PARTITION, bytes(""), null, row -> keys.add(text(row.key())));
        }
        return keys;
    }

    private Path copyOfOld() throws IOException {
        try (Stream<Path> files = Files.walk(old.resolve("node-1"))) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(old.relativize(file)));
            }
        }
        return root.resolve("node-1");
    }

    private static Map<Path, String> contents(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.getLastModifiedTime(file) + " "
                        + (Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0));
            }
        }
        return contents;
    }
}
