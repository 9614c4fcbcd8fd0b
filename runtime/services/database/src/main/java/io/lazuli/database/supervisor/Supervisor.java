package io.lazuli.database.supervisor;

import io.lazuli.database.board.AgentReportCache;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Event;
import io.lazuli.database.plan.Member;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Planner;
import io.lazuli.database.plan.Report;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.wire.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor of one database. It stores what its {@link Planner} decides, and only then tells the agents. */
public final class Supervisor extends EventSourcedBehavior<Supervisor.Command, Event, DatabaseState> {

    /** With the database's id, it is the persistence id. */
    public static final String JOURNAL_PREFIX = "lazuli-database|";

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration TICK_INTERVAL = Duration.ofMillis(500);
    private static final int EVENTS_PER_SNAPSHOT = 100;
    private static final int SNAPSHOTS_KEPT = 2;
    private static final int MAX_DEFERRED_REQUESTS = 256;
    private static final BackoffSupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(100), Duration.ofSeconds(2), 0.2);

    public sealed interface Command {}

    public record Hear(Report report) implements Command, WireMessage {}

    public record Ask(Request request, ActorRef<Reply> replyTo) implements Command, WireMessage {}

    private enum Wake implements Command { TICK, STORED }

    /** See {@link Supervisors}. */
    public sealed interface Request {}

    public record Define(Definition definition) implements Request {}

    public record SwitchOver(String node) implements Request {}

    public record AcceptLoss() implements Request {}

    public record Describe(boolean withPrimary) implements Request {}

    public sealed interface Reply extends WireMessage {}

    public record Described(DatabaseStatus status, Optional<Upstream> primary) implements Reply {}

    public record Refused(DatabaseException.Reason reason, String message) implements Reply {}

    record Dependencies(AgentReportCache reportCache, Clock clock, long rebuildAfterMillis) {}

    private final ActorRef<Command> self;
    private final TimerScheduler<Command> timers;
    private final Dependencies dependencies;
    private final List<Ask> deferred = new ArrayList<>();
    private Planner planner;
    private Map<String, Order> sent = Map.of();

    private Supervisor(String id, ActorRef<Command> self, TimerScheduler<Command> timers, Dependencies dependencies) {
        super(PersistenceId.ofUniqueId(JOURNAL_PREFIX + id), RESTART);
        this.self = self;
        this.timers = timers;
        this.dependencies = dependencies;
    }

    static Behavior<Command> create(String id, Dependencies dependencies) {
        Behavior<Command> supervisor = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Supervisor(id, context.getSelf(), timers, dependencies)));
        return Behaviors.supervise(supervisor).onFailure(RESTART);
    }

    @Override
    public DatabaseState emptyState() {
        return DatabaseState.UNDEFINED;
    }

    @Override
    public CommandHandler<Command, Event, DatabaseState> commandHandler() {
        return this::onCommand;
    }

    @Override
    public EventHandler<DatabaseState, Event> eventHandler() {
        return DatabaseState::apply;
    }

    @Override
    public SignalHandler<DatabaseState> signalHandler() {
        return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), state -> {
            // The time without a journal is nobody's silence.
            planner = new Planner(dependencies.rebuildAfterMillis());
            timers.startSingleTimer(Wake.TICK, Duration.ZERO);
        }).build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, SNAPSHOTS_KEPT).withDeleteEventsOnSnapshot();
    }

    private Effect<Event, DatabaseState> onCommand(DatabaseState state, Command command) {
        planner.advance(TimeUnit.NANOSECONDS.toMillis(dependencies.clock().nanos()), dependencies.reportCache().storageNodes());
        switch (command) {
            case Ask ask -> {
                return onRequest(state, ask);
            }
            case Hear hear -> planner.hear(hear.report());
            case Wake wake -> {
                if (wake == Wake.TICK) {
                    sent = Map.of();
                    timers.startSingleTimer(Wake.TICK, TICK_INTERVAL);
                }
            }
        }
        List<Event> events = planner.plan(state);
        if (events.isEmpty()) {
            sendOrders(state);
        }
        if (!deferred.isEmpty() && planner.isInformed(state)) {
            deferred.forEach(self::tell);
            deferred.clear();
        }
        return store(events, after -> { });
    }

    private Effect<Event, DatabaseState> onRequest(DatabaseState state, Ask ask) {
        try {
            if (state.definition() == null && !(ask.request() instanceof Define)) {
                throw new DatabaseException(DatabaseException.Reason.BUSY, "the database is being created");
            } else if (!planner.isInformed(state) && deferred.size() < MAX_DEFERRED_REQUESTS) {
                deferred.add(ask);
                return Effect().none();
            }
            List<Event> events = switch (ask.request()) {
                case Define define -> Planner.define(state, define.definition());
                case SwitchOver switchOver -> planner.switchOver(state, switchOver.node());
                case AcceptLoss accept -> planner.acceptLoss(state);
                case Describe describe -> List.of();
            };
            return store(events, after -> ask.replyTo().tell(new Described(planner.status(after),
                    planner.servingPrimary(after).filter(primary -> ask.request().equals(new Describe(true))))));
        } catch (DatabaseException refusal) {
            return Effect().reply(ask.replyTo(), new Refused(refusal.reason(), refusal.getMessage()));
        }
    }

    private Effect<Event, DatabaseState> store(List<Event> events, Consumer<DatabaseState> then) {
        if (events.isEmpty()) {
            return Effect().none().thenRun(then::accept);
        }
        return Effect().persist(events).thenRun((DatabaseState after) -> {
            events.forEach(event -> LOG.info(
                    "the database {} in epoch {}: {}", after.definition().name(), after.term().epoch(), words(event, after)));
            then.accept(after);
            self.tell(Wake.STORED);
        });
    }

    private void sendOrders(DatabaseState state) {
        Map<String, Order> orders = planner.orders(state);
        orders.forEach((node, order) -> {
            // Messages for a node that is away would pile up.
            if (planner.reaches(node) && (!sent.containsKey(node) || !order.demandsTheSameAs(sent.get(node)))) {
                dependencies.reportCache().agentOf(node).ifPresent(agent -> agent.tell(new AgentRequest.ApplyOrder(order)));
            }
        });
        sent = orders;
    }

    private static String words(Event event, DatabaseState after) {
        return switch (event) {
            case Event.Defined defined -> "it is defined as " + defined.definition();
            case Event.Resized resized -> "its number of copies is now " + resized.wantedCopies();
            case Event.Placed placed -> placed.node() + " gets a copy";
            case Event.Vacated vacated -> vacated.node() + " gives up its copy";
            case Event.MemberSet(Member set) -> "the member " + set.token() + " on " + set.node() + " is " + set.standing();
            case Event.MemberDropped dropped -> "the member " + dropped.token() + " is gone";
            case Event.Opened opened -> "it admits clients";
            case Event.HandOverBegun begun -> "a switchover begins, because " + begun.reason();
            case Event.ElectionBegun begun -> "its copies are fenced, because " + begun.reason();
            case Event.LossAccepted accepted -> "its copies are fenced, and a loss is accepted";
            case Event.Elected elected -> after.primary().orElseThrow().node() + " is elected at " + elected.end();
        };
    }
}
