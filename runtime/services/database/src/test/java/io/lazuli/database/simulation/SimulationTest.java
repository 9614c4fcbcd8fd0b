package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.plan.Planner;
import io.lazuli.database.plan.Report;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Area.DATABASES)
class SimulationTest {

    private static final int RUNS = LongForm.choose(60, 2_000);
    private static final int FAULTS_PER_RUN = 40;

    @Test
    void noAcknowledgedCommitIsLostAndTheDatabaseHealsItself() {
        long first = World.firstSeed();
        long failovers = 0;
        for (long seed = first; seed < first + RUNS; seed++) {
            World world = new World(seed, 1 + Math.floorMod(seed, 4));
            boolean losesDisks = seed % 3 == 0;
            world.stormy = true;
            for (int fault = 0; fault < FAULTS_PER_RUN; fault++) {
                disturb(world, losesDisks);
                world.run(world.random.nextInt(world.random.nextInt(30) == 0 ? 60_000 : 3_000));
            }
            world.stormy = false;
            heal(world);
            world.define(Definition.Life.LIVE, NodeOrders.NONE);
            world.run(World.REBUILD_AFTER_MILLIS);
            // After lost disks it may wait, but it never serves without a commit.
            if (!losesDisks || world.status().health() != DatabaseStatus.Health.WAITING) {
                world.awaitReady();
            }
            failovers += world.state.failovers();
        }
        assertTrue(failovers >= RUNS / 2, "the faults caused only " + failovers + " failovers");
    }

    private static void disturb(World world, boolean losesDisks) {
        Random random = world.random;
        ModelNode node = random.nextBoolean() ? world.primary()
                : List.copyOf(world.nodes.values()).get(random.nextInt(world.nodes.size()));
        List<String> named = List.of(node.name);
        int kind = random.nextInt(28);
        world.trace("fault " + kind + " at " + node.name);
        switch (kind) {
            case 0, 1 -> node.server.kill();
            case 2, 3 -> node.die(random.nextBoolean());
            case 4 -> node.paused = true;
            case 5, 6 -> node.side = 1;
            case 7 -> world.planner = new Planner(World.REBUILD_AFTER_MILLIS);
            case 8 -> world.storeServes = false;
            case 9 -> node.intent = Report.Intent.LEAVES;
            case 10 -> world.define(Definition.Life.LIVE, new NodeOrders(named, List.of(), List.of()));
            case 11 -> world.define(Definition.Life.LIVE,
                    new NodeOrders(List.of(), named, random.nextBoolean() ? named : List.of()));
            case 12 -> world.nodes.values().forEach(any -> {
                any.die(true);
                any.up = any != node;
            });
            case 13 -> {
                if (losesDisks) {
                    node.restartWith(random.nextBoolean() ? ModelNode.Disk.EMPTY : node.olderDisk);
                }
            }
            case 14, 15 -> {
                if (world.nodes.size() < 4) {
                    world.addNode();
                }
            }
            case 16 -> node.pressure = random.nextBoolean() ? DiskPressure.LOW : DiskPressure.FULL;
            case 17 -> node.server.corrupt = true;
            case 18 -> {
                // The copy loses its vote, as if it had lost its disk.
                if (losesDisks && world.state.voters().size() > 1) {
                    node.server.promoteByHand();
                }
            }
            case 19 -> node.server.defect =
                    Optional.of(new ServerHealth.Fault(ServerHealth.Cause.MACHINE, "has a disk that fails"));
            case 20 -> world.define(world.state.definition().options().restarted());
            default -> heal(world);
        }
    }

    private static void heal(World world) {
        world.storeServes = true;
        for (ModelNode node : world.nodes.values()) {
            node.up = true;
            node.paused = false;
            node.side = 0;
            node.pressure = DiskPressure.AMPLE;
            node.server.defect = Optional.empty();
            node.intent = Report.Intent.STAYS;
        }
    }
}
