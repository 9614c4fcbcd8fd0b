package io.lazuli.fabric.deployment;

import io.lazuli.host.FilledDisk;
import java.util.List;

/**
 * A node that an instance's code has ended by calling exit, or has kept from storing data.
 *
 * @param atMillis when, epoch milliseconds by that node's clock
 * @param filledDisk whether the role's files have filled the node's disk; otherwise it was an exit
 */
public record EndedNode(String node, long atMillis, boolean filledDisk) {

    public EndedNode(String node, long atMillis) {
        this(node, atMillis, false);
    }

    /** Whether the instance that has done this runs nowhere. One filled disk is enough. */
    static boolean bar(List<EndedNode> endedNodes) {
        return endedNodes.size() >= DesiredCopy.MAX_ENDED_NODES || endedNodes.stream().anyMatch(EndedNode::filledDisk);
    }

    /** What the instance has done, to follow its name. */
    public String deed() {
        return filledDisk ? "filled the disk of " + node : "ended " + node + " by System.exit";
    }

    /** Why the instance that has ended these runs nowhere: one line. */
    public static String reason(List<EndedNode> endedNodes) {
        if (endedNodes.getLast().filledDisk()) {
            return FilledDisk.reason(endedNodes.getLast().node());
        }
        List<String> nodes = endedNodes.stream().map(EndedNode::node).distinct().toList();
        return "ended " + (nodes.size() == 1 ? nodes.getFirst() + " twice" : String.join(" and ", nodes))
                + " by System.exit; 'lazuli restart' starts it again";
    }
}
