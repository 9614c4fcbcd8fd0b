package io.lazuli.service.periodic;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ServiceRefusal;
import io.lazuli.kernel.timer.TimerBeat;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Times one {@link Periodic} and supervises its runs. It keeps nothing over a restart, and interrupts its run when it ends. */
public final class PeriodicActor extends AbstractBehavior<PeriodicActor.Command> {

    /**
     * @param leadsStore must not block
     * @param threads starts each task at once
     */
    public record Needs(BooleanSupplier leadsStore, FormatLevel level, ExecutorService threads, Clock clock) {}

    /** The actor tells them only to itself. */
    public sealed interface Command {}

    private enum Due implements Command { RUN, RENEWAL }

    private record Acquired(Run run, Lease.Turn turn) implements Command {}

    private record Renewed(Run run, boolean held) implements Command {}

    private record Ended(Run run, Optional<Throwable> failure) implements Command {}

    /** One run on its thread. It is ended exactly once, also if it is cancelled before it begins. */
    private static final class Run {

        private Thread thread;
        private boolean cancelled;

        synchronized boolean begin() {
            thread = Thread.currentThread();
            return !cancelled;
        }

        /** After this no interrupt reaches the thread. Returns whether the run was left alone. */
        synchronized boolean finish() {
            thread = null;
            return !cancelled;
        }

        synchronized void cancel() {
            cancelled = true;
            if (thread != null) {
                thread.interrupt();
            }
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicActor.class);

    private final Periodic periodic;
    private final Needs needs;
    private final TimerScheduler<Command> timers;
    private final ActorRef<Command> self;
    private final FailureStreak failures = new FailureStreak();
    private boolean wasLeader;
    /** Null between runs. */
    private Run running;
    /** Null unless the run holds a lease. */
    private Lease.Turn turn;

    public static Behavior<Command> create(Periodic periodic, Needs needs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new PeriodicActor(context, timers, periodic, needs)));
    }

    private PeriodicActor(ActorContext<Command> context, TimerScheduler<Command> timers, Periodic periodic, Needs needs) {
        super(context);
        this.periodic = periodic;
        this.needs = needs;
        this.timers = timers;
        this.self = context.getSelf();
        schedule(Due.RUN);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onCommand)
                .onSignal(PostStop.class, signal -> cancel())
                .onSignal(PreRestart.class, signal -> cancel())
                .build();
    }

    /** Messages of another run come from before a restart, or from a renewal that has outlasted its run. */
    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Due due when due == Due.RUN -> begin();
            case Due renewal -> renew();
            case Acquired acquired -> {
                if (acquired.run() == running) {
                    turn = acquired.turn();
                    schedule(Due.RENEWAL);
                }
            }
            case Renewed renewed -> {
                if (renewed.run() == running && renewed.held()) {
                    schedule(Due.RENEWAL);
                } else {
                    renewed.run().cancel();
                }
            }
            case Ended ended -> {
                if (ended.run() == running) {
                    end(ended.failure());
                }
            }
        }
        return this;
    }

    private void begin() {
        switch (periodic) {
            case Periodic.OnEveryNode everywhere -> start(run -> everywhere.work().run());
            case Periodic.ByLease leased -> start(run -> leased.lease().acquire().ifPresent(own -> take(run, own)));
            case Periodic.OnLeader led -> {
                boolean leads = needs.leadsStore().getAsBoolean() && needs.level().hasReached(led.formatLevel());
                if (leads) {
                    start(run -> led.work().run());
                } else {
                    if (wasLeader) {
                        led.onResign().run();
                        failures.succeeded();
                    }
                    schedule(Due.RUN);
                }
                wasLeader = leads;
            }
        }
    }

    private void start(Consumer<Run> work) {
        Run run = new Run();
        running = run;
        needs.threads().execute(() -> {
            Optional<Throwable> failure = run.begin() ? failureOf(() -> work.accept(run)) : Optional.empty();
            self.tell(new Ended(run, run.finish() ? failure : Optional.empty()));
        });
    }

    /** On the run's thread. */
    private void take(Run run, Lease.Turn own) {
        self.tell(new Acquired(run, own));
        Optional<Throwable> failure = failureOf(own::run);
        if (run.finish()) {
            own.release(failure);
            if (failure.isPresent()) {
                throw Failures.unchecked(failure.get());
            }
        } else {
            LOG.info("{} was interrupted: its lease is lost, or the node ends", periodic.name());
        }
    }

    private void renew() {
        Run run = running;
        Lease.Turn own = turn;
        needs.threads().execute(() -> {
            boolean held = true;
            try {
                held = own.renew();
            } catch (RuntimeException e) {
                LOG.warn("the lease of {} was not renewed: {}", periodic.name(), e.toString());
            }
            self.tell(new Renewed(run, held));
        });
    }

    private void end(Optional<Throwable> failure) {
        running = null;
        turn = null;
        failure.map(Failures::cause).ifPresentOrElse(this::log, failures::succeeded);
        schedule(Due.RUN);
    }

    private void log(Throwable failure) {
        boolean temporary = failure instanceof StoreUnavailableException || failure instanceof FencedException
                || failure instanceof TimeoutException || failure instanceof CancellationException
                || failure instanceof StorageException || (failure instanceof ServiceRefusal refusal && refusal.isTemporary());
        switch (failures.failed(temporary, needs.clock().nanos())) {
            case INFO -> LOG.info("{} cannot be done now: {}", periodic.name(), failure.toString());
            case WARNING -> LOG.warn("{} has failed and is tried again", periodic.name(), failure);
            case NOTHING -> LOG.debug("{} has failed again", periodic.name(), failure);
        }
    }

    /** There is one timer, so a renewal that is due is dropped when its run ends. */
    private void schedule(Due due) {
        timers.startSingleTimer(Due.class, due, TimerBeat.delayOfRepeat(periodic.interval()));
    }

    private Behavior<Command> cancel() {
        if (running != null) {
            running.cancel();
        }
        return this;
    }

    /** An error too must end the run, or no other would follow. */
    private static Optional<Throwable> failureOf(Runnable work) {
        try {
            work.run();
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return Optional.of(e);
        }
    }
}
