package io.lazuli.fabric.controller;

import io.lazuli.host.Tenancy;
import io.lazuli.kernel.NodeId;

/**
 * A node that can run instances, as placement sees it.
 *
 * @param maxInstances 0 until its agent has reported
 * @param sandboxProblem why it cannot run a sandbox; empty unless it has reported that
 * @param networkProblem the same for a sandbox's own network
 */
public record ComputeNode(
        NodeId node, String faultDomain, Presence presence, int maxInstances, String sandboxProblem, String networkProblem) {

    public ComputeNode(NodeId node, String faultDomain, Presence presence, int maxInstances, String sandboxProblem) {
        this(node, faultDomain, presence, maxInstances, sandboxProblem, "");
    }

    public ComputeNode(NodeId node, String faultDomain, Presence presence, int maxInstances) {
        this(node, faultDomain, presence, maxInstances, "");
    }

    /** Whether it can isolate code as its project demands. */
    boolean suits(Tenancy tenancy) {
        return (!tenancy.sandbox() || sandboxProblem.isEmpty()) && (!tenancy.network() || networkProblem.isEmpty());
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
