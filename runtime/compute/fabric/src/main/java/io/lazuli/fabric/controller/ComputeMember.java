package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** A compute node of the cluster, and its agent once that is known. */
public record ComputeMember(NodeId node, String faultDomain, Presence presence, Optional<ActorRef<NodeAgentProtocol.Command>> agent) {}
