package io.lazuli.storage.chunk.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the real code for moves through seeded faults. The {@link CopyLedger} checks each drop, and this class the end. */
@Tag(Area.SPREAD)
class MoveSimulationTest {

    private static final int FIRST_CHUNKS = 40;
    private static final int EVENTS = 40;
    private static final int MAX_WAITS_FOR_REST = 20;

    @Test
    void movesLoseNoChunkAndEndOnTheHolders() {
        long firstSeed = TestSeed.get();
        int runs = LongForm.choose(9, 200);
        int drops = 0;
        for (int run = 0; run < runs; run++) {
            drops += simulate(firstSeed + run).checkedDrops();
        }
        System.out.println(runs + " simulated clouds, " + drops + " checked drops");
        assertTrue(drops > 10 * runs, "the simulation moves too little");
    }

    @Test
    void aSeedRepeatsItsRun() {
        long seed = TestSeed.get();
        assertEquals(simulate(seed).history(), simulate(seed).history());
    }

    private static CopyLedger simulate(long seed) {
        try (SimulatedWorld world = new SimulatedWorld(Slots.mix(seed))) {
            CopyLedger ledger = new CopyLedger(world);
            SimulatedCloud cloud = new SimulatedCloud(world, ledger);
            for (int chunk = 0; chunk < FIRST_CHUNKS; chunk++) {
                world.sleep(500);
                cloud.write();
            }
            List<Runnable> events = cloud.chooseEvents();
            for (int event = 0; event < EVENTS; event++) {
                world.sleep(world.random.nextInt(16_000));
                world.anyOf(events).run();
            }
            world.endFaults();
            cloud.settleMembers();
            world.sleep(SimulatedNode.MAX_PAUSE_MILLIS);
            cloud.nodes().forEach(node -> node.disk.scrub());
            awaitRest(world, ledger);
            assertFullNodesArePassedOver(cloud, ledger);

            cloud.nodes().forEach(node -> node.disk.chunks.full = false);
            awaitRest(world, ledger);
            assertOnlyHoldersHaveChunks(cloud, ledger);

            cloud.nodes().forEach(SimulatedNode::sweep);
            awaitRest(world, ledger);
            assertNothingIsPending(cloud);
            return ledger;
        } catch (AssertionError e) {
            throw new AssertionError("-Dlazuli.seed=" + seed + ": " + e.getMessage(), e);
        }
    }

    private static void awaitRest(SimulatedWorld world, CopyLedger ledger) {
        for (int wait = 0; wait < MAX_WAITS_FOR_REST; wait++) {
            int before = ledger.position();
            world.sleep(2 * SimulatedNode.SETTINGS.compareIntervalMillis());
            world.throwIfFailed();
            if (ledger.position() == before) {
                return;
            }
        }
        fail("the moves do not end: " + ledger.history().subList(ledger.position() - MAX_WAITS_FOR_REST, ledger.position()));
    }

    private static void assertFullNodesArePassedOver(SimulatedCloud cloud, CopyLedger ledger) {
        List<SimulatedDisk> active =
                cloud.nodes().stream().map(node -> node.disk).filter(disk -> cloud.table().isActive(disk.node)).toList();
        for (ChunkId id : ledger.live()) {
            Set<NodeId> copies = ledger.copiesOf(id);
            long possible = active.stream().filter(disk -> !disk.chunks.full || copies.contains(disk.node)).count();
            assertTrue(copies.stream().filter(cloud.table()::isActive).count() >= Math.min(SlotTable.COPIES, possible),
                    () -> "only " + copies + " have a chunk that " + possible + " active nodes could hold");
        }
    }

    private static void assertOnlyHoldersHaveChunks(SimulatedCloud cloud, CopyLedger ledger) {
        for (ChunkId id : ledger.live()) {
            Set<NodeId> onDisks = cloud.nodes().stream().filter(node -> node.disk.chunks.held().contains(id))
                    .map(node -> node.disk.node).collect(Collectors.toSet());
            assertEquals(Set.copyOf(cloud.table().holdersOf(Slots.of(id))), onDisks);
            assertEquals(onDisks, ledger.copiesOf(id));
        }
        for (SimulatedNode node : cloud.nodes()) {
            if (!cloud.table().isActive(node.disk.node)) {
                assertEquals(List.of(), node.disk.chunks.held(), "a removal must not wait for a sweep");
            }
        }
    }

    private static void assertNothingIsPending(SimulatedCloud cloud) {
        for (SimulatedNode node : cloud.nodes()) {
            SlotStatus status = Blocking.await(node.slots.status());
            assertEquals(cloud.table().version(), status.surveyedVersion());
            assertEquals(Collections.nCopies(3, SlotStatus.Progress.NONE),
                    List.of(status.repair(), status.rebalance(), status.release()));
        }
    }
}
