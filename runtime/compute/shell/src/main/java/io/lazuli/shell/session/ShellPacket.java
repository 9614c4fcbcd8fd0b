package io.lazuli.shell.session;

import io.lazuli.kernel.wire.WireMessage;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A frame between two nodes.
 *
 * @param sequence counts the packets of its sender, from 0
 * @param frame encoded, so that a log line about the packet cannot show it
 */
public record ShellPacket(long sequence, byte[] frame, ActorRef<ShellPacket> sender)
        implements WireMessage, ShellRelay.Command, ShellSession.Command {}
