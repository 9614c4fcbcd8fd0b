package io.lazuli.cluster;

import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.HostPort;
import java.util.Collection;

/** Decides whether so many nodes share this machine that they need the defaults of {@value #DEFAULTS}. */
public final class CrowdedMachine {

    public static final String DEFAULTS = "lazuli-crowded.conf";
    private static final int MAX_NODES_PER_CORE = 4;

    private CrowdedMachine() {}

    /**
     * @param members that this node remembers
     * @param expectedHere nodes that are known to come to this machine; 0 if none are
     */
    public static boolean isCrowded(HostPort self, Collection<HostPort> members, int expectedHere, int cores) {
        long neighbours = members.stream().filter(member -> member.host().equals(self.host()) && !member.equals(self)).count();
        return Math.max(expectedHere, 1 + neighbours) > Math.max(BroadcastPace.FEW_NODES, MAX_NODES_PER_CORE * cores);
    }
}
