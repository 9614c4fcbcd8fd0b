package io.lazuli.spec.agent;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.web.CatalogId;
import java.util.List;

/**
 * What one node agent runs.
 *
 * @param controllerEpoch of the newest assignment it has obeyed, 0 if none
 * @param drained whether that assignment said that the node is drained
 * @param leaving whether the node is about to stop; it starts no instance any more
 * @param sandboxProblem why the node cannot run a sandbox; empty if it can, or has not needed one yet
 * @param capacity what the node offers to roles, whatever runs on it now
 * @param catalogId of the catalog that the agent has
 * @param networkProblem why the node cannot give a sandbox its own network; empty if it can, or has not tried yet
 */
public record NodeReport(
        NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
        boolean drained, boolean leaving, String sandboxProblem, NodeCapacity capacity, CatalogId catalogId,
        String networkProblem, ImageSupport images)
        implements WireMessage {

    public NodeReport {
        instances = List.copyOf(instances);
        // A node of an earlier version sends none.
        sandboxProblem = sandboxProblem == null ? "it runs a version of Lazuli without sandboxes" : sandboxProblem;
        capacity = capacity == null ? NodeCapacity.UNKNOWN : capacity;
        catalogId = catalogId == null ? CatalogId.UNKNOWN : catalogId;
        networkProblem = networkProblem == null ? "it runs a version of Lazuli without such networks" : networkProblem;
        images = images == null ? ImageSupport.OF_EARLIER_VERSION : images;
    }

    public NodeReport(
            NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
            boolean drained, boolean leaving, String sandboxProblem, NodeCapacity capacity, CatalogId catalogId) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, drained, leaving, sandboxProblem, capacity, catalogId,
                "", ImageSupport.UNTRIED);
    }

    public NodeReport(
            NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
            boolean drained, boolean leaving, String sandboxProblem, NodeCapacity capacity) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, drained, leaving, sandboxProblem, capacity,
                CatalogId.UNKNOWN);
    }

    public NodeReport(
            NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
            boolean drained, boolean leaving, String sandboxProblem) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, drained, leaving, sandboxProblem, NodeCapacity.UNKNOWN);
    }

    public NodeReport(
            NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances,
            boolean drained, boolean leaving) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, drained, leaving, "");
    }

    public NodeReport(NodeId node, String faultDomain, long controllerEpoch, int maxInstances, List<InstanceStatus> instances) {
        this(node, faultDomain, controllerEpoch, maxInstances, instances, false, false);
    }
}
