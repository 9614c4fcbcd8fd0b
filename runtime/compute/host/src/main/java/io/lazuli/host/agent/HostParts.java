package io.lazuli.host.agent;

import io.lazuli.host.ProjectResources;
import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.container.Containers;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.program.ProgramVolumes;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import org.apache.pekko.actor.typed.ActorRef;

/** The parts of a node's agent that also serve code which belongs to no role. All are thread-safe. */
public record HostParts(
        Sandboxes sandboxes, SandboxNetworks networks, Containers containers, NodeResources resources,
        RoleEnvironment environment, ProjectResources projectResources, ProgramVolumes programs, DiskNeeds disk) {

    /** Asks the agent of this node for them. */
    public record Request(ActorRef<HostParts> replyTo) implements LocalCommand {}
}
