package io.lazuli.fabric.job;

import io.lazuli.kernel.NodeId;
import java.util.Optional;

/**
 * Where runs can use the volumes of one instance.
 *
 * @param node empty while they can nowhere
 * @param obstacle why there is no node; with a node, why a {@code before-update} run has to wait. It may be empty then
 * @param inUse whether a copy of the instance is on that node and has not stopped, even if it is no longer wanted
 */
public record VolumeSite(Optional<NodeId> node, String obstacle, boolean inUse) {

    public static final VolumeSite MOVING = nowhere("its volume is moving to another node");

    public static VolumeSite nowhere(String why) {
        return new VolumeSite(Optional.empty(), why, false);
    }

    Optional<NodeId> nodeFor(JobRun run) {
        return node.filter(any -> obstacle.isEmpty() || !run.isMigration());
    }
}
