package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubRequest;
import io.lazuli.storage.workflow.hub.SessionNews;
import io.lazuli.storage.workflow.hub.WorkerProfile;
import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/** Tells a hub what one worker serves and holds, and passes the hub's items on. It reads those that are in the rows. */
final class SessionActor extends AbstractBehavior<SessionActor.Command> {

    private static final Duration SYNC_INTERVAL = Duration.ofMillis(500);
    /** Each may have a whole history in memory. */
    private static final int MAX_READS = 8;
    /** More than a hub hands out, but a hub that has restarted does not know all that a slow worker has. */
    private static final int MAX_HELD = 4 * WorkerProfile.MAX_ITEMS;

    sealed interface Command {}

    enum Signal implements Command { SYNC, DRAIN, CLOSE, READ_ENDED }

    private record Heard(SessionNews news) implements Command {}

    private record Located(HubLocation place, Throwable error) implements Command {}

    private record Sent(Delivery delivery, long readIndex, long syncNanos) {}

    private final HubAccess hub;
    private final WorkerSession.Sink sink;
    private final Set<String> held;
    private final ActorRef<SessionNews> inbox;
    private final Deque<Sent> unread = new ArrayDeque<>();
    private final ItemReading items;
    private WorkerProfile profile;
    /** Null while it is looked up. */
    private HubLocation place;
    private boolean locating;
    private int reads;

    /** It goes on after a failure. The next sync repairs what the message was about. */
    static Behavior<Command> create(HubAccess hub, WorkerProfile profile, WorkerSession.Sink sink, Set<String> held) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.SYNC, SYNC_INTERVAL);
            return new SessionActor(context, hub, profile, sink, held);
        }))).onFailure(SupervisorStrategy.resume());
    }

    private SessionActor(ActorContext<Command> context, HubAccess hub, WorkerProfile profile, WorkerSession.Sink sink,
            Set<String> held) {
        super(context);
        this.hub = hub;
        this.profile = profile;
        this.sink = sink;
        this.held = held;
        this.items = new ItemReading(hub.hubs().histories);
        this.inbox = context.messageAdapter(SessionNews.class, Heard::new);
        sync();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onAnyMessage(command -> switch (command) {
            case Signal signal -> signal(signal);
            case Heard heard -> heard(heard.news());
            case Located located -> located(located);
        }).build();
    }

    private Behavior<Command> signal(Signal signal) {
        switch (signal) {
            case SYNC -> {
                sync();
                if (held.isEmpty()) {
                    items.forgetRows();
                }
            }
            case DRAIN -> {
                profile = profile.draining();
                sync();
            }
            case READ_ENDED -> {
                reads--;
                readNext();
            }
            case CLOSE -> {
                if (place != null) {
                    tell(new HubRequest.Leave(place.partition().toString(), inbox));
                }
                return Behaviors.stopped();
            }
        }
        return this;
    }

    private void sync() {
        if (place != null) {
            tell(new HubRequest.Sync(place.partition().toString(), inbox, profile, List.copyOf(held), nanos()));
        } else if (!locating) {
            locating = true;
            getContext().pipeToSelf(hub.atPlace(CompletableFuture::completedStage), Located::new);
        }
    }

    private Behavior<Command> located(Located located) {
        locating = false;
        place = located.place();
        if (place != null) {
            sync();
        } else if (Failures.cause(located.error()) instanceof WorkflowException known && known.reason() == Reason.NO_HUB) {
            return end(known);
        } else {
            getContext().getLog().debug("a worker waits for the hub {}: {}", hub.name(), located.error().toString());
        }
        return this;
    }

    private Behavior<Command> heard(SessionNews news) {
        switch (news) {
            case SessionNews.Deliver deliver -> {
                if (deliver.hasAnswered()) {
                    sink.hasAnswered();
                }
                deliver(new Sent(HubRows.parse(Delivery.parser(), deliver.delivery()), deliver.readIndex(), deliver.syncNanos()));
            }
            case SessionNews.Obsolete obsolete -> obsolete.tokens().stream().filter(held::remove).forEach(sink::obsolete);
            case SessionNews.Dismissed dismissed when dismissed.reason() != Reason.NO_HUB -> {
                return end(new WorkflowException(dismissed.reason(), dismissed.message()));
            }
            case SessionNews.Dismissed gone -> {
                // Another hub may have the name by now.
                Optional.ofNullable(place).ifPresent(hub.hubs()::forget);
                place = null;
                sync();
            }
        }
        return this;
    }

    /** An item that is dropped here is not listed as held, so the hub offers it again. */
    private void deliver(Sent sent) {
        Delivery delivery = sent.delivery();
        if (place == null || held.size() >= MAX_HELD) {
            return;
        }
        held.add(delivery.getToken());
        BooleanSupplier fresh = freshness(delivery, sent.syncNanos());
        if (delivery.hasItem() && fresh.getAsBoolean()) {
            pass(place, delivery.getToken(), Retries.guarded(() -> sink.send(delivery.getItem(), fresh)));
        } else if (delivery.getItem().hasBatch()) {
            // Another worker may have got the entity while this node was paused.
            pass(place, delivery.getToken(), CompletableFuture.completedStage(false));
        } else {
            unread.add(sent);
            readNext();
        }
    }

    private void readNext() {
        while (reads < MAX_READS && !unread.isEmpty()) {
            Sent next = unread.remove();
            String token = next.delivery().getToken();
            if (place == null || WorkToken.parse(token).orElseThrow().hub() != place.number()) {
                held.remove(token);
            } else if (held.contains(token)) {
                reads++;
                ActorRef<Command> self = getContext().getSelf();
                BooleanSupplier fresh = freshness(next.delivery(), nanos());
                HubReader rows = hub.hubs().rows(place).at(freshness(next.delivery(), next.syncNanos()).getAsBoolean()
                        ? ReadPoint.at(next.readIndex()) : ReadPoint.latest());
                pass(place, token, items.read(rows, next.delivery()).thenCompose(item ->
                        item.isPresent() && held.contains(token) ? sink.send(item.get(), fresh)
                        : CompletableFuture.completedStage(false)))
                        .whenComplete((passed, failure) -> self.tell(Signal.READ_ENDED));
            }
        }
    }

    /** An episode has no side effects, so it may be late. */
    private BooleanSupplier freshness(Delivery delivery, long sinceNanos) {
        boolean episode = !delivery.hasTask() && !delivery.getItem().hasBatch();
        return () -> episode || nanos() - sinceNanos < SessionNews.MAX_DELIVERY_AGE.toNanos();
    }

    private long nanos() {
        return hub.hubs().needs.clock().nanos();
    }

    /** Gives the item back unless the worker has got it. */
    private CompletionStage<Boolean> pass(HubLocation from, String token, CompletionStage<Boolean> sent) {
        Logger log = getContext().getLog();
        return sent.whenComplete((passed, failure) -> {
            if (failure != null) {
                log.info("an item of the hub {} has not reached its worker: {}", hub.name(), Failures.cause(failure).toString());
            }
            if ((failure != null || !passed) && held.remove(token)) {
                tell(new HubRequest.Release(from.partition().toString(), token, false));
            }
        });
    }

    private Behavior<Command> end(WorkflowException reason) {
        sink.end(reason);
        return Behaviors.stopped();
    }

    private void tell(HubRequest request) {
        hub.hubs().needs.region().tell(request);
    }
}
