package io.lazuli.shell.session;

import io.lazuli.api.Duplex;
import io.lazuli.host.session.Sessions;
import io.lazuli.host.session.Terminal;
import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The parent of a node's relays and sessions. One that fails is stopped, because its streams cannot be resumed. */
public final class ShellSupervisor {

    /** Other nodes find it by this name. */
    public static final String NAME = "shells";

    public sealed interface Command {}

    /** For the edge node itself. The command is asked for at the first read of the answer. */
    public record Connect(ShellTarget target, Optional<Terminal> terminal, ActorRef<Duplex> replyTo) implements Command {}

    /** For a compute node. It is sent once, so no command starts twice. */
    public record Open(ShellRequest request, Optional<Terminal> terminal, ActorRef<ShellPacket> relay)
            implements Command, WireMessage {}

    private record SessionEnded() implements Command {}

    private ShellSupervisor() {}

    /** @param openSessions is told their number whenever it changes */
    public static Behavior<Command> create(Supplier<CompletionStage<Sessions>> sessions, IntConsumer openSessions) {
        return Behaviors.setup(context -> supervising(sessions, openSessions, 0));
    }

    private static Behavior<Command> supervising(
            Supplier<CompletionStage<Sessions>> sessions, IntConsumer openSessions, int count) {
        openSessions.accept(count);
        return Behaviors.receive((context, command) -> switch (command) {
            case Connect connect -> {
                context.spawnAnonymous(ShellRelay.create(connect, node -> ActorRefResolver.get(context.getSystem())
                        .resolveActorRef(context.getSelf().path().toStringWithAddress(node))));
                yield Behaviors.same();
            }
            case Open open -> {
                context.watchWith(context.spawnAnonymous(ShellSession.create(open, sessions)), new SessionEnded());
                yield supervising(sessions, openSessions, count + 1);
            }
            case SessionEnded() -> supervising(sessions, openSessions, count - 1);
        });
    }
}
