package io.lazuli.shell.session;

import io.lazuli.api.shell.ShellApi;
import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import io.lazuli.kernel.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** One shell on its edge node. It finds the command's node, and passes frames on until the client has gone. */
final class ShellRelay extends AbstractBehavior<ShellRelay.Command> {

    static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** For a target that has its node, or a reason to wait. */
    static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(1);
    /** The fabric's word that a short run has ended may overtake the run's first packet. */
    static final Duration END_GRACE = Duration.ofSeconds(3);
    /** Sizes have no window, so only the last one of this time is passed on. */
    static final Duration RESIZE_INTERVAL = Duration.ofMillis(50);
    private static final Exit NODE_LOST = Exit.failed("the connection to the command's node was lost");

    sealed interface Command permits Read, Write, Polled, GiveUp, Event, ShellPacket {}

    record Read(CompletableFuture<Optional<byte[]>> message) implements Command {}

    record Write(byte[] message, CompletableFuture<Void> taken) implements Command {}

    private record Polled(ShellTarget.State state) implements Command {}

    private record GiveUp(String problem) implements Command {}

    enum Event implements Command { HEARTBEAT, POLL, RESIZE, SESSION_ENDED, CLIENT_CLOSED }

    private enum Phase { NEW, STARTING, RUNNING, ENDED }

    private final TimerScheduler<Command> timers;
    private final ShellSupervisor.Connect shell;
    private final Function<Address, ActorRef<ShellSupervisor.Command>> supervisors;
    private final RelayDuplex duplex;
    private final PacketLink link;
    private final ClientWindow window = new ClientWindow();
    private Phase phase = Phase.NEW;
    private Optional<Address> node = Optional.empty();
    private Optional<Read> reader = Optional.empty();
    private Optional<ShellFrame.Resize> unsentSize = Optional.empty();
    private int silentIntervals;

    private ShellRelay(ActorContext<Command> context, TimerScheduler<Command> timers, ShellSupervisor.Connect shell,
            Function<Address, ActorRef<ShellSupervisor.Command>> supervisors) {
        super(context);
        this.timers = timers;
        this.shell = shell;
        this.supervisors = supervisors;
        this.duplex = new RelayDuplex(context.getSelf());
        this.link = new PacketLink(context.getSelf().narrow());
        timers.startTimerWithFixedDelay(Event.HEARTBEAT, ShellApi.HEARTBEAT_INTERVAL);
        shell.replyTo().tell(duplex);
    }

    static Behavior<Command> create(
            ShellSupervisor.Connect shell, Function<Address, ActorRef<ShellSupervisor.Command>> supervisors) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new ShellRelay(context, timers, shell, supervisors)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).onSignal(PostStop.class, stopped -> {
            duplex.cut();
            end(Exit.failed("the client has gone"));
            return this;
        }).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Read read -> onRead(read);
            case Write write -> onWrite(write);
            case ShellPacket packet -> onPacket(packet);
            case Polled(ShellTarget.State state) -> onPolled(state);
            case GiveUp(String problem) -> end(Exit.failed(problem));
            case Event.POLL -> poll();
            case Event.RESIZE -> sendSize();
            case Event.HEARTBEAT -> onHeartbeat();
            case Event.SESSION_ENDED -> end(NODE_LOST);
            case Event.CLIENT_CLOSED -> {
                return Behaviors.stopped();
            }
        }
        reader.ifPresent(read -> window.take().ifPresent(frame -> {
            reader = Optional.empty();
            read.message().complete(Optional.of(frame.encode()));
        }));
        return silentIntervals > ShellApi.MAX_SILENT_INTERVALS ? Behaviors.stopped() : this;
    }

    private void onRead(Read read) {
        reader = Optional.of(read);
        if (phase == Phase.NEW) {
            phase = Phase.STARTING;
            poll();
        }
    }

    private void poll() {
        getContext().pipeToSelf(shell.target().state(), (state, failure) -> new Polled(
                failure == null ? state : new ShellTarget.Ended(String.valueOf(Failures.cause(failure).getMessage()))));
    }

    private void onPolled(ShellTarget.State state) {
        if (phase != Phase.STARTING) {
            return;
        }
        switch (state) {
            case ShellTarget.Pending(String reason) when reason.isEmpty() -> pollAfter(POLL_INTERVAL);
            case ShellTarget.Pending(String reason) -> {
                window.add(new ShellFrame.Waiting(reason));
                pollAfter(SLOW_POLL_INTERVAL);
            }
            case ShellTarget.Placed placed when node.isEmpty() -> {
                node = Optional.of(placed.node());
                supervisors.apply(placed.node())
                        .tell(new ShellSupervisor.Open(placed.request(), shell.terminal(), getContext().getSelf().narrow()));
                pollAfter(SLOW_POLL_INTERVAL);
            }
            case ShellTarget.Placed placed when placed.node().equals(node.get()) -> pollAfter(SLOW_POLL_INTERVAL);
            case ShellTarget.Placed elsewhere -> end(Exit.failed("a node has declined the run, and nothing has run; try again"));
            case ShellTarget.Ended(String problem) when node.isEmpty() -> end(Exit.failed(problem));
            case ShellTarget.Ended(String problem) -> timers.startSingleTimer(Event.POLL, new GiveUp(problem), END_GRACE);
        }
    }

    private void pollAfter(Duration interval) {
        timers.startSingleTimer(Event.POLL, interval);
    }

    private void onWrite(Write write) {
        silentIntervals = 0;
        if (phase != Phase.ENDED) {
            ShellFrame.decode(write.message()).filter(window::admit).ifPresentOrElse(this::forward,
                    () -> end(Exit.failed("the client has sent a frame that is unknown, or beyond its window")));
        }
        write.taken().complete(null);
    }

    private void forward(ShellFrame frame) {
        if (frame instanceof ShellFrame.Resize size) {
            if (unsentSize.isEmpty()) {
                timers.startSingleTimer(Event.RESIZE, RESIZE_INTERVAL);
            }
            unsentSize = Optional.of(size);
        } else if (!(frame instanceof ShellFrame.Heartbeat)) {
            sendSize();
            link.send(frame);
        }
    }

    private void sendSize() {
        if (phase == Phase.RUNNING) {
            unsentSize.ifPresent(link::send);
            unsentSize = Optional.empty();
        }
    }

    private void onPacket(ShellPacket packet) {
        if (phase == Phase.ENDED) {
            return;
        }
        if (!link.isConnected()) {
            link.connect(packet.sender());
            getContext().watchWith(packet.sender(), Event.SESSION_ENDED);
        }
        switch (link.receive(packet)) {
            case Exit exit -> end(exit);
            case ShellFrame.Heartbeat() -> { }
            case ShellFrame.Started started -> {
                phase = Phase.RUNNING;
                timers.cancel(Event.POLL);
                window.add(started);
                sendSize();
            }
            case ShellFrame frame -> window.add(frame);
        }
    }

    private void onHeartbeat() {
        silentIntervals++;
        if (phase != Phase.ENDED && node.isPresent() && !link.heartbeat()) {
            end(NODE_LOST);
        }
        window.add(new ShellFrame.Heartbeat());
    }

    /** Tells both sides. The relay stays, because only the client knows when it has read all. */
    private void end(Exit exit) {
        if (phase == Phase.ENDED) {
            return;
        }
        if (phase != Phase.RUNNING) {
            shell.target().abandon();
        }
        phase = Phase.ENDED;
        link.send(exit);
        window.add(exit);
    }
}
