package io.lazuli.host.queue;

import io.lazuli.host.SharedTimer;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.Outcome;
import io.lazuli.role.delivery.QueueOptions;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Feeds the messages of one queue to a handler. One thread calls {@link #open}, {@link #run} and {@link #drain}. It receives only
 * as many messages as handlers are free, so none waits here while another instance is idle.
 */
public final class QueueReceiver {

    private static final int MAX_BATCH = 32;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    /** Nobody renews the lease of a finished message, which may have little more than 3 s left. */
    private static final Duration MAX_DELETE_WAIT = Duration.ofSeconds(1);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final long MAX_POLL_PAUSE_MILLIS = 250;
    private static final Duration LAST_ATTEMPT_DELAY = Duration.ofSeconds(1);
    /** Well below the shortest {@code heartbeat}. */
    private static final long HEARTBEAT_MILLIS = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final ScheduledExecutorService TIMER = SharedTimer.named("queue-leases");

    private final Delivery.Setup setup;
    private final RoleContext context;
    private final MessageSource queue;
    private final HandlerSlots slots;
    /** Platform threads: virtual ones that compute would hold the carriers that renewals need. */
    private final ExecutorService handlers;
    /** Oldest first. */
    private final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
    private final List<Future<?>> timers = new ArrayList<>();
    private final CompletableFuture<Long> endedNanos = new CompletableFuture<>();
    private long startedNanos;
    private long pollPauseMillis;
    /** Of the timer's thread. */
    private Delivery oldestAtLastBeat;

    /** @param role only its {@code onMessage} is called */
    public QueueReceiver(QueueRole role, QueueOptions options, RoleContext context, QueueClient client, Supervision supervision) {
        this(new Delivery.Setup(role, options, context,
                new HttpRoleQueue(options.name(), client, context.stopped().toCompletableFuture()), supervision,
                System::nanoTime, new LoggedFailures()), MAX_DELETE_WAIT);
    }

    QueueReceiver(Delivery.Setup setup, Duration maxDeleteWait) {
        this.setup = setup;
        this.context = setup.context();
        this.queue = setup.queue();
        this.slots = new HandlerSlots(setup.options().concurrency(), maxDeleteWait);
        this.handlers = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name(context.instanceId()).factory());
    }

    /** Makes sure that the queue exists. It looks first, because a full disk refuses to create. */
    public void open() {
        try {
            queue.awaitMessage(Duration.ZERO);
        } catch (RoleStorageException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            queue.createIfAbsent();
        }
    }

    /** Receives until the instance is to stop. Outlasts failures of the storage, except a refused key. */
    public void run() throws InterruptedException {
        startedNanos = setup.nanos().getAsLong();
        every(setup.visibility().toMillis() / MessageLease.TICKS, () -> deliveries.forEach(Delivery::tick));
        every(HEARTBEAT_MILLIS, this::beat);
        context.stopped().thenRun(() -> {
            endedNanos.complete(setup.nanos().getAsLong());
            slots.stop();
        });
        try {
            receiveUntilStop();
        } finally {
            slots.stop();
        }
    }

    private void receiveUntilStop() throws InterruptedException {
        String problem = "";
        boolean more = true;
        while (!context.stopping()) {
            try {
                if (!problem.isEmpty()) {
                    open();
                }
                more = receive(more);
                problem = "";
            } catch (RoleStorageException e) {
                slots.setBacklog(false);
                if (e.status() == FORBIDDEN) {
                    throw e;
                }
                if (!problem.equals(e.getMessage())) {
                    problem = e.getMessage();
                    context.logger().log(Level.WARNING, problem + "; trying again");
                }
                context.pause(PAUSE_AFTER_FAILURE);
            }
        }
    }

    /** Returns when all messages are settled. Handlers that still run {@code grace} after the stop are interrupted. */
    public void drain(Duration grace) throws InterruptedException {
        long nowNanos = setup.nanos().getAsLong();
        handlers.shutdown();
        try {
            handlers.awaitTermination(grace.toNanos() - (nowNanos - endedNanos.getNow(nowNanos)), TimeUnit.NANOSECONDS);
            deliveries.forEach(Delivery::interrupt);
            handlers.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } finally {
            deliveries.forEach(Delivery::interrupt);
            timers.forEach(timer -> timer.cancel(false));
        }
    }

    /** Returns whether the next receive is worth it without a look. A stop never abandons the request that hides messages. */
    private boolean receive(boolean likely) throws InterruptedException {
        slots.awaitAny();
        if (!(likely || awaitMessage()) || context.stopping()) {
            return false;
        }
        List<HandlerSlots.Finished> finished = slots.takeFinished(MAX_BATCH);
        int count = Math.min(finished.size() + slots.free(), MAX_BATCH);
        if (count == 0) {
            // The finished handler has just gone to delete its message alone.
            return likely;
        }
        long askedNanos = setup.nanos().getAsLong();
        List<Delivery> received = deleteAndReceive(finished, count).stream()
                .map(one -> new Delivery(setup, one, askedNanos, message -> slots.delete(message, queue::delete))).toList();
        boolean again = received.size() == count || slots.hasManyFinished();
        slots.setBacklog(again);
        (followsCrash() ? withOneLastAttempt(received) : received).forEach(this::start);
        return again;
    }

    private List<Message> deleteAndReceive(List<HandlerSlots.Finished> finished, int count) {
        if (finished.isEmpty()) {
            return queue.receive(count, setup.visibility());
        }
        try {
            MessageSource.Turnover turnover = queue.deleteAndReceive(
                    finished.stream().map(HandlerSlots.Finished::message).toList(), count, setup.visibility());
            finished.forEach(one -> one.deleted().complete(turnover.deleted().contains(one.message())));
            return turnover.received();
        } finally {
            finished.forEach(one -> one.deleted().complete(false));
        }
    }

    private boolean awaitMessage() throws InterruptedException {
        long askedNanos = setup.nanos().getAsLong();
        boolean found = queue.awaitMessage(MAX_WAIT);
        if (found || setup.nanos().getAsLong() - askedNanos > TimeUnit.MILLISECONDS.toNanos(MAX_POLL_PAUSE_MILLIS)) {
            pollPauseMillis = 0;
        } else {
            // Another instance was quicker. If it happens again and again, the node lets nobody wait.
            context.pause(Duration.ofMillis(pollPauseMillis));
            pollPauseMillis = Math.min(2 * pollPauseMillis + 1, MAX_POLL_PAUSE_MILLIS);
        }
        return found;
    }

    private boolean followsCrash() {
        return setup.supervision().isRestart() && setup.options().maxAttempts() > 1
                && setup.nanos().getAsLong() - startedNanos < 2 * setup.visibility().toNanos();
    }

    /** Messages that died with a process come back together. One that kills it must not take the others to the poison queue. */
    private List<Delivery> withOneLastAttempt(List<Delivery> received) {
        boolean taken = deliveries.stream().anyMatch(Delivery::isLastAttempt);
        List<Delivery> kept = new ArrayList<>();
        for (Delivery delivery : received) {
            if (taken && delivery.isLastAttempt()) {
                delivery.settle(new Outcome.Release(LAST_ATTEMPT_DELAY));
            } else {
                taken |= delivery.isLastAttempt();
                kept.add(delivery);
            }
        }
        return kept;
    }

    private void start(Delivery delivery) {
        slots.acquire();
        deliveries.add(delivery);
        handlers.execute(() -> {
            try {
                delivery.run();
            } finally {
                deliveries.remove(delivery);
                slots.release();
            }
        });
    }

    /** A handler that hangs becomes the oldest and stays so, however many others finish. */
    void beat() {
        Delivery oldest = deliveries.peek();
        if (oldest == null || !oldest.equals(oldestAtLastBeat)) {
            context.heartbeat();
        }
        oldestAtLastBeat = oldest;
    }

    private void every(long millis, Runnable task) {
        timers.add(TIMER.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS));
    }
}
