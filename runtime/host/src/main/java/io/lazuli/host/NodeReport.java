package io.lazuli.host;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;

/**
 * What one node agent runs.
 *
 * @param controllerEpoch of the newest assignment it has obeyed, 0 if none
 * @param drained whether that assignment said that the node is drained
 * @param leaving whether the node is about to stop; it starts no instance any more
 */
public record NodeReport(
        NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
        boolean drained, boolean leaving) implements WireMessage {

    public NodeReport {
        instances = List.copyOf(instances);
    }

    public NodeReport(NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, false, false);
    }
}
