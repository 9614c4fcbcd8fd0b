package io.lazuli.monitor.events;

import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the cloud while this node leads group 0, and stores what has changed. A look makes at most one commit. One that fails
 * loses nothing, because the next compares with what is stored.
 */
public final class EventRecorder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    private static final long LOOK_MILLIS = 5_000;
    /** After its own start a node gives the others so long to come, too. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Fewer failures in a row are usual while a leader changes or the node stops. */
    private static final int FAILURES_TO_LOG = 12;

    /** As in the status of the cloud. */
    public record Health(List<NodeStatus> nodes, List<String> problems) {}

    private final ActorSystem<?> system;
    private final StoredEvents log;
    private final Supplier<CompletionStage<Health>> health;
    private final Surveyor surveyor;
    private final BooleanSupplier leadsStore;
    private final Clock clock;
    private final long startedNanos;
    private final Departures departures = new Departures();
    private final Thread loop = Thread.ofVirtual().name("event-recorder").unstarted(this::loop);
    private Optional<StoredEvents.Writer> writer = Optional.empty();
    private Set<String> lastWarningKeys = Set.of();

    public EventRecorder(
            ActorSystem<?> system, StoredEvents log, Supplier<CompletionStage<Health>> health, FabricService fabric,
            AccountService accounts, BooleanSupplier leadsStore, Clock clock) {
        this.system = system;
        this.log = log;
        this.health = health;
        this.surveyor = new Surveyor(fabric, accounts);
        this.leadsStore = leadsStore;
        this.clock = clock;
        this.startedNanos = clock.nanos();
    }

    /** To be spawned once. */
    public Behavior<ClusterEvent.MemberEvent> memberListener() {
        return departures.listener();
    }

    public void start() {
        loop.start();
    }

    private void loop() {
        int failures = 0;
        while (true) {
            try {
                Thread.sleep(LOOK_MILLIS);
                look();
                failures = 0;
            } catch (InterruptedException closed) {
                return;
            } catch (RuntimeException e) {
                writer = Optional.empty();
                if (++failures == FAILURES_TO_LOG) {
                    LOG.warn("events cannot be recorded at present; trying on: {}", e.toString());
                }
            }
        }
    }

    private void look() {
        if (!isResponsible()) {
            writer = Optional.empty();
            lastWarningKeys = Set.of();
            return;
        }
        StoredEvents.Writer current = writer.orElseGet(log::claim);
        writer = Optional.of(current);
        boolean starting = clock.nanos() - startedNanos < START_NANOS;
        Survey survey = surveyor.survey(
                health.get().thenApply(seen -> new Survey.Members(seen.nodes(), seen.problems(), departures.nodes(), starting)));
        long nowMillis = clock.epochMillis();
        Picture before = current.head().picture();
        Picture after = survey.applyTo(before, lastWarningKeys, nowMillis);
        lastWarningKeys = survey.warningKeys();
        if (!after.equals(before) && isResponsible()) {
            writer = Optional.of(log.append(current, Changes.between(before, after, nowMillis), after));
        }
    }

    private boolean isResponsible() {
        return FormatLevels.of(system).hasReached(FormatLevel.BACKUPS) && leadsStore.getAsBoolean()
                && Cluster.get(system).selfMember().status() == MemberStatus.up();
    }

    @Override
    public void close() {
        loop.interrupt();
    }
}
