package io.lazuli.storage.chunk.node;

import static io.lazuli.storage.chunk.node.ChunkCloud.await;
import static io.lazuli.storage.chunk.node.ChunkCloud.awaitThat;
import static io.lazuli.storage.chunk.node.ChunkCloud.id;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.MemoryChunks;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes, reads and moves by slots, between nodes at real ports. */
class SlotsOnNodesTest {

    private static final int CLIENT = 99;
    private static final int RUNS = 40;

    private final Random random = ChunkCloud.random();
    private final Map<ChunkRun, byte[]> written = new LinkedHashMap<>();
    private ChunkCloud cloud;

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Test
    void addedNodesTakeTheirShareWhileEveryReadSucceeds() throws Exception {
        start(3, "");
        write();
        for (int number = 4; number <= 7; number++) {
            cloud.startStorage(number);
        }
        SlotTable table = cloud.plan(State.ACTIVE, 4, 5, 6, 7);
        readAll();

        cloud.reconcile();

        awaitThat("all chunks have moved", () -> {
            readAll();
            return ids().stream().allMatch(id -> cloud.copiesOf(id).equals(Set.copyOf(table.holdersOf(Slots.of(id)))));
        });
        assertFalse(cloud.node(7).memory.held().isEmpty());
        cloud.awaitNothingLent(CLIENT);
    }

    @Test
    void fiveCopiesOfAGroupBecomeThreeWhenTheLevelRises() throws Exception {
        startByGroups(5, "");
        write();
        cloud.reconcile();
        cloud.awaitHeld(ids(), 1, 2, 3, 4, 5);

        cloud.plan(State.ACTIVE, 1, 2, 3, 4, 5);

        cloud.awaitOnHoldersOnly(ids());
        readAll();
        assertEquals(5, cloud.node(1).chunkNode.orElseThrow().wholeGroups().get(0).size(), "Raft repair waits for no chunks");
    }

    @Test
    void withTwoOfFiveAwayAllIsReadAndEachWriteHasThreeCopies() throws Exception {
        start(5, "");
        write();
        cloud.stop(1);
        cloud.stop(4);
        readAll();

        for (int i = 0; i < RUNS; i++) {
            assertEquals(Set.of(id(2), id(3), id(5)), cloud.copiesOf(writeOne()));
        }
    }

    @Test
    void twoCopiesAreNotAcknowledgedAmongFiveNodes() throws Exception {
        start(5, "");
        IntStream.of(1, 2, 3).forEach(number -> cloud.node(number).memory.full = true);

        assertEquals(StorageErrorCode.INSUFFICIENT_STORAGE, assertThrows(StorageException.class, this::writeOne).error());
        cloud.awaitNothingLent(CLIENT);
    }

    @Test
    void aWritePassesOverNodesThatHangWithoutWaitingForTheirTimeout() throws Exception {
        start(5, "lazuli.chunk { transport.write-timeout = 60 s, replication { append-timeout = 30 s, slow-after = 10 ms } }");
        cloud.node(2).memory.stick();
        cloud.node(3).memory.stick();

        for (int i = 0; i < RUNS; i++) {
            assertEquals(Set.of(id(1), id(4), id(5)), cloud.copiesOf(writeOne()));
        }
        cloud.awaitNothingLent(CLIENT);
    }

    @Test
    void theThirdCopyGoesToAnotherNodeUntilItsHolderHasRoom() throws Exception {
        start(4, "");
        cloud.node(2).memory.full = true;
        write();
        cloud.awaitHeld(ids(), 1, 3, 4);

        cloud.node(2).memory.full = false;
        cloud.reconcile();

        cloud.awaitOnHoldersOnly(ids());
    }

    @Test
    void aLostNodeIsRepairedAlsoWhereTheNewHolderIsFull() throws Exception {
        start(5, "");
        write();
        cloud.stop(5);
        cloud.node(4).memory.full = true;

        cloud.plan(State.LOST, 5);
        cloud.reconcile();

        awaitThat("each chunk has three copies", () -> ids().stream().allMatch(id -> cloud.copiesOf(id).size() == 3));
    }

    @Test
    void aRepairDoesNotWaitForTheRateOfRebalancing() throws Exception {
        start(3, "lazuli.chunk.replication.rebalance-per-second = 64 KiB");
        byte[] content = ChunkCloud.content(random, 16 * ChunkRun.CHUNK_BYTES);
        written.put(ChunkCloud.write(cloud.node(CLIENT).store(), 0, content), content);
        cloud.awaitOnHoldersOnly(ids());
        MemoryChunks added = cloud.startStorage(4).memory;
        cloud.plan(State.ACTIVE, 4);
        cloud.reconcile();
        awaitThat("the rate is used up", () -> !added.held().isEmpty());

        cloud.stop(1);
        cloud.plan(State.LOST, 1);

        cloud.awaitHeld(ids(), 4);
    }

    @Test
    void aRepairLeavesTheReserveOfDatabasesAlone() throws Exception {
        start(5, "");
        write();
        cloud.stop(5);
        cloud.node(4).chunkNode.orElseThrow().respectReserve(() -> 2L << 30);
        assertEquals(2L << 30, statusOf(4).disks().getFirst().reserveBytes());

        cloud.plan(State.LOST, 5);
        cloud.reconcile();

        awaitThat("each chunk has three copies", () -> ids().stream().allMatch(id -> cloud.copiesOf(id).size() == 3));
        assertEquals(0, await(cloud.node(4).chunkNode.orElseThrow().status()).repairs().fetchedChunks());
    }

    @Test
    void aNodeLeavesAlsoIfANewHolderIsFullAndItsOwnCopyIsDamaged() throws Exception {
        start(5, "");
        write();
        MemoryChunks leaving = cloud.node(5).memory;
        leaving.held().forEach(leaving::flip);
        for (ChunkRun run : written.keySet()) {
            ChunkCloud.read(cloud.node(5).store(), run, 0, 1);
        }
        cloud.node(4).memory.full = true;

        cloud.plan(State.LEAVING, 5);
        cloud.reconcile();

        awaitThat("it holds nothing", () -> leaving.disks().getFirst().usedBytes() == 0);
        ids().forEach(id -> assertTrue(cloud.copiesOf(id).size() >= 3));
    }

    @Test
    void theOnlySoundCopyIsNotDroppedForCopiesThatHaveDecayedUnnoticed() throws Exception {
        startByGroups(4, "");
        write();
        cloud.awaitHeld(ids(), 1, 2, 3, 4);
        IntStream.of(1, 2, 3).forEach(number -> ids().forEach(cloud.node(number).memory::flip));

        cloud.plan(State.ACTIVE, 1, 2, 3);
        cloud.plan(State.LEAVING, 4);
        cloud.reconcile();

        cloud.awaitHeld(List.of(), 4);
        readAll();
    }

    @Test
    void aFewOldAndNewChunksAreFoundLackingInALargeSlot() throws Exception {
        start(3, "");
        long nowMillis = System.currentTimeMillis();
        ByteBuffer content = ByteBuffer.allocate(1);
        List<ChunkId> all = IntStream.iterate(0, i -> i + 1).mapToObj(i -> new ChunkId(0, nowMillis - 30L * i, i, 0))
                .filter(id -> Slots.of(id) == 0).limit(LocalChunks.MAX_PAGE_IDS + 10).toList();
        IntStream.of(1, 2, 3).forEach(
                number -> all.forEach(id -> cloud.node(number).memory.append(id, Slices.checksums(content), content)));
        cloud.reconcile();

        for (int age : new int[] {0, 50, 1_000, all.size() - 1}) {
            await(cloud.node(2).memory.forget(all.get(age)));
            cloud.awaitOnHoldersOnly(List.of(all.get(age)));
        }
    }

    @Test
    void aNewTableMakesTheCountsUnknownAndOnlyMissingCopiesCountAsRepair() throws Exception {
        start(3, "");
        write();
        cloud.awaitOnHoldersOnly(ids());
        cloud.startStorage(4).memory.full = true;
        SlotTable table = cloud.plan(State.ACTIVE, 4);
        assertEquals(0, statusOf(4).surveyedVersion());

        cloud.reconcile();

        awaitThat("it has counted", () -> statusOf(4).surveyedVersion() == table.version());
        long share = ids().stream().filter(id -> table.holdersOf(Slots.of(id)).contains(id(4))).count();
        assertEquals(share, statusOf(4).rebalance().pendingChunks());
        assertEquals(0, statusOf(4).repair().pendingChunks());
        cloud.stop(1);
        awaitThat("its share has too few copies", () -> statusOf(4).repair().pendingChunks() == share);
        ChunkPlacement.Locations found = await(cloud.node(CLIENT).chunks.placement().locate(ids()));
        assertEquals(Set.of(id(1)), found.silent());
        assertEquals(Set.of(Set.of(id(2), id(3))), Set.copyOf(found.copies().values()));
    }

    private void startByGroups(int nodes, String overrides) throws Exception {
        cloud = new ChunkCloud(overrides);
        for (int number = 1; number <= nodes; number++) {
            cloud.startStorage(number);
        }
        cloud.voters(0, IntStream.rangeClosed(1, nodes).toArray());
        cloud.startOther(CLIENT);
    }

    private void start(int nodes, String overrides) throws Exception {
        startByGroups(nodes, overrides);
        cloud.plan(State.ACTIVE, IntStream.rangeClosed(1, nodes).toArray());
    }

    private void write() throws Exception {
        for (int i = 0; i < RUNS; i++) {
            writeOne();
        }
    }

    private ChunkId writeOne() throws Exception {
        byte[] content = ChunkCloud.content(random, 1 + random.nextInt(2_000));
        ChunkRun run = ChunkCloud.write(cloud.node(CLIENT).store(), 0, content);
        written.put(run, content);
        return ChunkId.of(run, 0);
    }

    private void readAll() {
        written.forEach((run, content) -> assertArrayEquals(
                content, assertDoesNotThrow(() -> ChunkCloud.read(cloud.node(CLIENT).store(), run, 0, content.length))));
    }

    private List<ChunkId> ids() {
        return ChunkCloud.chunksOf(written.keySet().toArray(ChunkRun[]::new));
    }

    private SlotStatus statusOf(int number) {
        return Blocking.await(cloud.node(CLIENT).chunks.peers().reachableSlots().get(number - 1).status());
    }
}
