package io.lazuli.storage.store;

import static io.lazuli.storage.store.RowStoreContract.await;
import static io.lazuli.storage.store.RowStoreContract.bytes;
import static io.lazuli.storage.store.RowStoreContract.put;
import static io.lazuli.storage.store.RowStoreContract.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
        DurableFiles.createDirectory(rows);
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
        SurvivingReplica longer = replica(10, new Position(2, 90));
        SurvivingReplica later = replica(10, new Position(3, 50));
        SurvivingReplica withoutLog = replica(70, new Position(0, 70));
        assertEquals(Optional.of(later), SurvivingReplica.newest(List.of(longer, later)));
        assertEquals(Optional.of(withoutLog), SurvivingReplica.newest(List.of(later, withoutLog)));
        assertEquals(Optional.empty(), SurvivingReplica.newest(List.of(replica(0, new Position(0, 0)))));
    }

    private SurvivingReplica replica(long appliedIndex, Position last) {
        return new SurvivingReplica(
                0, root, Optional.empty(), new Position(0, appliedIndex), last, 3, Optional.empty(), List.of());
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
