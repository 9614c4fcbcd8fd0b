package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ImageSupport;

/**
 * A node that can run instances, as placement sees it.
 *
 * @param maxInstances 0 until its agent has reported
 * @param sandboxProblem why it cannot run a sandbox; empty unless it has reported that
 * @param networkProblem the same for a sandbox's own network
 */
public record ComputeNode(
        NodeId node, String faultDomain, Presence presence, int maxInstances, String sandboxProblem, String networkProblem,
        ImageSupport images) {

    public ComputeNode(
            NodeId node, String faultDomain, Presence presence, int maxInstances, String sandboxProblem, String networkProblem) {
        this(node, faultDomain, presence, maxInstances, sandboxProblem, networkProblem, ImageSupport.UNTRIED);
    }

    public ComputeNode(NodeId node, String faultDomain, Presence presence, int maxInstances, String sandboxProblem) {
        this(node, faultDomain, presence, maxInstances, sandboxProblem, "");
    }

    public ComputeNode(NodeId node, String faultDomain, Presence presence, int maxInstances) {
        this(node, faultDomain, presence, maxInstances, "");
    }

    boolean suits(NodeNeeds needs) {
        return problem(needs).isEmpty();
    }

    String problem(NodeNeeds needs) {
        return needs.problem(sandboxProblem, networkProblem, images);
    }

    public enum Presence {
        /** Up, and its agent answers. */
        AVAILABLE,
        /** The same, but it is drained or about to stop: it gets no instances, and {@link Evacuation} moves those that it has. */
        DRAINING,
        /** It, or its agent, does not answer, but it has not been declared dead: what it runs may be running. */
        UNREACHABLE,
        /** It is about to go. */
        LEAVING
    }
}
