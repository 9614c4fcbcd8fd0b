package io.lazuli.shell.session;

import io.lazuli.api.shell.ShellApi;
import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import io.lazuli.host.session.Session;
import io.lazuli.host.session.SessionStreams;
import io.lazuli.host.session.Sessions;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** One shell on its compute node. Whatever stops this actor ends the command. */
final class ShellSession extends AbstractBehavior<ShellSession.Command> {

    private static final int MAX_PROBLEM_CHARS = 2_000;

    sealed interface Command permits AgentAnswered, Started, Send, Event, ShellPacket {}

    private record AgentAnswered(Sessions sessions) implements Command {}

    private record Started(SessionStreams streams) implements Command {}

    private record Send(ShellFrame frame) implements Command {}

    enum Event implements Command { HEARTBEAT, RELAY_ENDED }

    private final ShellSupervisor.Open open;
    private final PacketLink link;
    private Optional<Session> session = Optional.empty();
    private Optional<StreamPumps> pumps = Optional.empty();

    private ShellSession(ActorContext<Command> context, ShellSupervisor.Open open) {
        super(context);
        this.open = open;
        this.link = new PacketLink(context.getSelf().narrow());
        context.watchWith(open.relay(), Event.RELAY_ENDED);
        link.connect(open.relay());
        link.send(new ShellFrame.Heartbeat());
    }

    static Behavior<Command> create(ShellSupervisor.Open open, Supplier<CompletionStage<Sessions>> sessions) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Event.HEARTBEAT, ShellApi.HEARTBEAT_INTERVAL);
            context.pipeToSelf(sessions.get(), (answer, failure) -> failure == null ? new AgentAnswered(answer)
                    : new Send(Exit.failed("the command's node is busy or stopping; try again")));
            return new ShellSession(context, open);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).onSignal(PostStop.class, stopped -> {
            session.ifPresent(Session::close);
            pumps.ifPresent(StreamPumps::close);
            return this;
        }).build();
    }

    private Behavior<Command> onCommand(Command command) {
        return switch (command) {
            case AgentAnswered(Sessions sessions) -> start(sessions);
            case Started(SessionStreams streams) -> onStarted(streams);
            case Send(ShellFrame frame) -> {
                link.send(frame);
                yield this;
            }
            case ShellPacket packet -> onFrame(link.receive(packet));
            case Event.HEARTBEAT -> link.heartbeat() ? this : Behaviors.stopped();
            case Event.RELAY_ENDED -> Behaviors.stopped();
        };
    }

    private Behavior<Command> start(Sessions sessions) {
        Session opened = switch (open.request()) {
            case ShellRequest.Attach(InstanceKey run, long generation, String project) ->
                    sessions.attach(new CopyId(run, generation), project, open.terminal());
            case ShellRequest.Exec exec -> sessions.exec(exec.instance(), exec::admits, exec.command(), open.terminal());
        };
        session = Optional.of(opened);
        getContext().pipeToSelf(opened.started(), (streams, failure) -> failure == null ? new Started(streams) : failed(failure));
        return this;
    }

    private Behavior<Command> onStarted(SessionStreams streams) {
        ActorRef<Command> self = getContext().getSelf();
        link.send(new ShellFrame.Started());
        pumps = Optional.of(new StreamPumps(streams, frame -> self.tell(new Send(frame))));
        getContext().pipeToSelf(pumps.get().start().thenCombine(session.orElseThrow().ended(), (drained, end) -> end),
                (end, failure) -> failure == null ? exit(end.exitCode(), end.reason()) : failed(failure));
        return this;
    }

    /** The relay echoes an exit. Without that wait, the news of this actor's end could overtake its last packets. */
    private Behavior<Command> onFrame(ShellFrame frame) {
        pumps.ifPresent(running -> running.accept(frame));
        return frame instanceof Exit ? Behaviors.stopped() : this;
    }

    private static Send failed(Throwable failure) {
        return exit(Exit.FAILED, String.valueOf(Failures.cause(failure).getMessage()));
    }

    /** A command that its node has ended has not succeeded, even if it has handled the signal. */
    private static Send exit(int code, String problem) {
        return new Send(new Exit(code < 0 || (code == 0 && !problem.isEmpty()) ? Exit.FAILED : code,
                problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS))));
    }
}
