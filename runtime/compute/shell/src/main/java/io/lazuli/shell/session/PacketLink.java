package io.lazuli.shell.session;

import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** One actor's end of the packets between two nodes. Messages can be dropped on their way, and a stream must have no hole. */
final class PacketLink {

    /** So many heartbeats of the other node may be missed. */
    static final int MAX_SILENT_INTERVALS = 6;

    private final ActorRef<ShellPacket> self;
    private Optional<ActorRef<ShellPacket>> peer = Optional.empty();
    private long sent;
    private long received;
    private int silentIntervals;

    PacketLink(ActorRef<ShellPacket> self) {
        this.self = self;
    }

    void connect(ActorRef<ShellPacket> other) {
        peer = Optional.of(other);
    }

    boolean isConnected() {
        return peer.isPresent();
    }

    /** It does nothing before {@link #connect}. */
    void send(ShellFrame frame) {
        peer.ifPresent(other -> other.tell(new ShellPacket(sent++, frame.encode(), self)));
    }

    /** After a gap, every packet reads as a failed exit. */
    ShellFrame receive(ShellPacket packet) {
        if (packet.sequence() != received) {
            return Exit.failed("a message between two nodes was lost");
        }
        received++;
        silentIntervals = 0;
        return ShellFrame.decode(packet.frame()).orElseGet(() -> Exit.failed("a message between two nodes was not understood"));
    }

    /** Sends a heartbeat, and returns whether the other node was heard lately. */
    boolean heartbeat() {
        send(new ShellFrame.Heartbeat());
        return ++silentIntervals <= MAX_SILENT_INTERVALS;
    }
}
