package io.lazuli.storage.store.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From any start the replicas of a cloud end up evenly spread, one move after the other and without ever having fewer copies. */
@Tag(Area.STORE)
class SpreadingTest {

    private static final int CLOUDS = 40;
    /** As many as the largest of these clouds has at least. */
    private static final int MIN_GROUPS = 4;
    private static final int MAX_LOPSIDED_NODES = 7;
    private static final int MAX_TICKS = 40_000;
    /** Longer than any pause. */
    private static final int QUIET_TICKS = 60;

    @Test
    void replicasAreSpreadFromAnyStartAndAgainWhenANodeJoinsOrIsToLeave() {
        for (long seed = 0; seed < CLOUDS; seed++) {
            Random random = new Random(seed);
            SimulatedCloud cloud = randomCloud(random);
            int groups = MIN_GROUPS + random.nextInt(5);
            for (int group = 0; group < groups; group++) {
                cloud.place(group, randomVoters(cloud, random));
            }
            String what = "seed " + seed;
            settle(cloud, groups, what);
            cloud.join(new NodeId("node-99"), "domain-" + random.nextInt(5));
            settle(cloud, groups, what + ", joined");
            if (cloud.domains().size() > 3) {
                NodeId left = new ArrayList<>(cloud.domains().keySet()).get(random.nextInt(cloud.domains().size()));
                cloud.leave(left);
                settle(cloud, groups, what + ", " + left + " leaves");
                assertEquals(0, cloud.load(left), what);
            }
        }
    }

    @Test
    void aFourthNodeTakesItsShare() {
        SimulatedCloud cloud = new SimulatedCloud(new Random(1));
        for (int number = 1; number <= 3; number++) {
            cloud.join(new NodeId("node-" + number), "domain-" + number);
        }
        for (int group = 0; group < 3; group++) {
            cloud.place(group, Set.copyOf(cloud.domains().keySet()));
        }
        NodeId fourth = new NodeId("node-4");
        cloud.join(fourth, "domain-4");
        settle(cloud, 3, "four nodes");
        assertEquals(2, cloud.load(fourth));
    }

    @Test
    void eachNodeLeadsOneGroupHoweverTheCloudHasGrownAndWhoeverWasElected() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < CLOUDS; round++) {
            SimulatedCloud cloud = new SimulatedCloud(random);
            cloud.createGroupsUpTo(StoreSettings.MAX_GROUPS);
            cloud.place(0, Set.of(new NodeId("node-1")));
            int nodes = round == 0 ? 30 : 2 + random.nextInt(11);
            int domains = 1 + random.nextInt(nodes);
            // In a larger cloud with very unequal domains, some nodes may have fewer groups among them than they are.
            boolean isLopsided = nodes <= MAX_LOPSIDED_NODES;
            for (int number = 1; number <= nodes; number++) {
                cloud.join(new NodeId("node-" + number),
                        "domain-" + (isLopsided ? random.nextInt(1 + random.nextInt(domains)) : number % domains));
                for (int ticks = random.nextBoolean() ? 0 : random.nextInt(50); ticks > 0; ticks--) {
                    cloud.tick();
                }
            }
            assertEachLeadsOne(cloud);
            cloud.electAll();
            assertEachLeadsOne(cloud);
        }
    }

    private static void assertEachLeadsOne(SimulatedCloud cloud) {
        for (int tick = 0, quiet = 0; quiet < QUIET_TICKS; tick++) {
            assertTrue(tick < MAX_TICKS, () -> "still moving: " + cloud.domains());
            quiet = cloud.tick() ? 0 : quiet + 1;
        }
        checkSpread(cloud, cloud.domains().size(), cloud.domains().toString());
        assertEquals(List.copyOf(cloud.domains().keySet()), cloud.leaders().values().stream().sorted().toList(),
                () -> cloud.domains() + " vote in " + cloud.leaders().keySet().stream().map(cloud::voters).toList());
    }

    private static SimulatedCloud randomCloud(Random random) {
        SimulatedCloud cloud = new SimulatedCloud(random);
        int nodes = 1 + random.nextInt(9);
        int domains = 1 + random.nextInt(nodes);
        for (int number = 1; number <= nodes; number++) {
            cloud.join(new NodeId("node-" + number), "domain-" + random.nextInt(domains));
        }
        return cloud;
    }

    private static Set<NodeId> randomVoters(SimulatedCloud cloud, Random random) {
        List<NodeId> nodes = new ArrayList<>(cloud.domains().keySet());
        Collections.shuffle(nodes, random);
        return new TreeSet<>(nodes.subList(0, 1 + random.nextInt(Math.min(6, nodes.size()))));
    }

    /** Returns when nothing moves any more, and checks what must hold on the way and at the end. */
    private static void settle(SimulatedCloud cloud, int groups, String what) {
        Map<Integer, Long> fewest = new TreeMap<>();
        for (int group = 0; group < groups; group++) {
            fewest.put(group, Math.min(cloud.copies(group), cloud.wanted(group)));
        }
        boolean wasComplete = false;
        int quiet = 0;
        for (int tick = 0; quiet < QUIET_TICKS; tick++) {
            assertTrue(tick < MAX_TICKS, what + ": still moving");
            quiet = cloud.tick() ? 0 : quiet + 1;
            fewest.forEach((group, copies) -> assertTrue(
                    cloud.copies(group) >= copies, what + ": group " + group + " has fewer copies"));
            wasComplete |= fewest.keySet().stream().allMatch(group -> cloud.voters(group).size() == cloud.wanted(group))
                    && cloud.moving() == 0;
            assertTrue(!wasComplete || cloud.moving() <= 1, what + ": more than one move");
        }
        checkSpread(cloud, groups, what);
    }

    private static void checkSpread(SimulatedCloud cloud, int groups, String what) {
        for (int group = 0; group < groups; group++) {
            Set<NodeId> voters = cloud.voters(group);
            assertEquals(cloud.wanted(group), voters.size(), what + ": replicas of group " + group);
        }
        Map<String, List<Integer>> loads = cloud.domains().entrySet().stream()
                .filter(node -> !cloud.isLeaving(node.getKey()))
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(node -> cloud.load(node.getKey()), Collectors.toList())));
        if (cloud.wanted(1) < 3) {
            return;
        }
        loads.forEach((domain, each) -> assertTrue(
                Collections.max(each) - Collections.min(each) <= 1, what + ": uneven in " + domain + ": " + loads));
        for (int group = 0; group < groups; group++) {
            long domains = cloud.voters(group).stream().map(cloud.domains()::get).distinct().count();
            assertEquals(Math.min(cloud.wanted(group), loads.size()), domains, what + ": fault domains of group " + group);
        }
    }
}
