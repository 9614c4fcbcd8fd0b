package io.lazuli.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.HostPort;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrowdedMachineTest {

    private static final HostPort SELF = new HostPort("here", 1);

    private final Config usual = ConfigFactory.defaultReference();
    private final Config crowded = ConfigFactory.parseResources(CrowdedMachine.DEFAULTS);

    @Test
    void manyNodesCrowdFewCores() {
        assertTrue(CrowdedMachine.isCrowded(SELF, List.of(), 20, 2));
        assertFalse(CrowdedMachine.isCrowded(SELF, List.of(), 20, 8));
        assertFalse(CrowdedMachine.isCrowded(SELF, List.of(), 8, 1));
    }

    @Test
    void rememberedMembersCountIfTheyAreOnThisMachine() {
        assertTrue(CrowdedMachine.isCrowded(SELF, members("here", 9), 0, 2));
        assertFalse(CrowdedMachine.isCrowded(SELF, members("here", 8), 0, 2));
        assertFalse(CrowdedMachine.isCrowded(SELF, members("elsewhere", 20), 0, 2));
    }

    @Test
    void theDefaultsNameKeysThatExist() {
        crowded.getConfig("lazuli").entrySet()
                .forEach(entry -> assertTrue(usual.hasPath("lazuli." + entry.getKey()), entry::getKey));
    }

    @Test
    void aFollowerWithTheUsualDefaultsHearsItsLeaderTwiceInATimeOut() {
        Config raft = crowded.getConfig("lazuli.store.raft");
        long heartbeatMillis = raft.getDuration("election-timeout").toMillis() / raft.getInt("heartbeats-per-election-timeout");
        assertTrue(2 * heartbeatMillis <= usual.getDuration("lazuli.store.raft.election-timeout").toMillis());
    }

    private static List<HostPort> members(String host, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(port -> new HostPort(host, port)).toList();
    }
}
