package io.lazuli.fabric.service;

import io.lazuli.spec.agent.NodeAgentProtocol;
import org.apache.pekko.actor.typed.ActorRef;

/** The actor that supervises the role instances of this node. */
public record LocalAgent(ActorRef<NodeAgentProtocol.Command> actor) {}
