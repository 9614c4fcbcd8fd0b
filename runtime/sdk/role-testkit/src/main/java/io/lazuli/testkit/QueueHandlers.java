package io.lazuli.testkit;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.delivery.Attempts;
import io.lazuli.role.delivery.Outcome;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.support.entity.NotBegunException;
import io.lazuli.testkit.TestQueue.Operation;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A queue role as a worker. The cloud's own {@link Attempts} decide what becomes of each message. */
final class QueueHandlers implements WorkerRole {

    private final QueueRole role;
    private final QueueOptions options;
    private final TestContext context;
    private final TestClock clock;
    private final TestQueue queue;
    private final Duration visibility;
    private final AtomicInteger running = new AtomicInteger();

    QueueHandlers(QueueRole role, QueueOptions options, TestContext context) {
        this.role = role;
        this.options = options;
        this.context = context;
        this.clock = context.cloud.clock;
        this.queue = context.cloud.queue(options.name()).create();
        this.visibility = Duration.ofMillis(options.visibilityTimeoutMillis());
    }

    @Override
    public void onStart(RoleContext given) throws Exception {
        role.onStart(given);
    }

    @Override
    public void run(RoleContext given) throws InterruptedException {
        context.spareThisThread();
        runUntil(context::stopping);
    }

    /** Receives until then, and returns when all messages are settled. */
    void runUntil(BooleanSupplier end) throws InterruptedException {
        synchronized (clock) {
            while (!end.getAsBoolean()) {
                clock.park(end, () -> running.get() < options.concurrency() ? queue.nextVisible(Instant.MAX) : Instant.MAX);
                if (!end.getAsBoolean()) {
                    receive();
                }
            }
        }
        clock.park(this::isSettled);
    }

    /** Whether no handler holds a message. */
    boolean isSettled() {
        return running.get() == 0;
    }

    @Override
    public void onStop(RoleContext given) throws Exception {
        role.onStop(given);
    }

    private void receive() {
        try {
            for (Message received : context.queue(options.name()).receive(1, visibility)) {
                // Stands for the renewals.
                Message held = queue.hide(received, TestClock.FOREVER, 0);
                running.incrementAndGet();
                context.start(() -> deliver(held));
            }
        } catch (RoleStorageException e) {
            context.logger().log(Level.WARNING, e.getMessage());
        }
    }

    private void deliver(Message held) {
        try {
            List<CompletableFuture<?>> turns = new ArrayList<>();
            Outcome outcome = Attempts.make(options, held, message -> handle(message, turns::add));
            settle(queue.hide(held, visibility, 0), outcome);
            for (CompletableFuture<?> turn : turns) {
                context.spareThisThread();
                clock.park(turn, Long.MAX_VALUE);
            }
        } catch (RoleStorageException | InterruptedException e) {
            context.logger().log(Level.WARNING, e.getMessage());
        } finally {
            clock.change(running::decrementAndGet);
        }
    }

    /** @param skipped is given {@link NotBegunException#turn} */
    private Outcome handle(RoleMessage message, Consumer<CompletableFuture<?>> skipped) {
        try {
            role.onMessage(message, context);
            if (context.stopping() && Thread.interrupted()) {
                throw new InterruptedException("the handler was interrupted");
            }
            return new Outcome.Done();
        } catch (NotBegunException e) {
            skipped.accept(e.turn());
            return new Outcome.Release(Duration.ZERO);
        } catch (Throwable e) {
            context.logger().log(Level.WARNING, "attempt " + message.attempt() + " of message " + message.id() + " failed", e);
            return Attempts.failed(options, message, e, context.stopping());
        }
    }

    private void settle(Message held, Outcome outcome) {
        switch (outcome) {
            case Outcome.Done done -> context.queue(options.name()).delete(held);
            case Outcome.Retry retry -> queue.call(context, Operation.EXTEND, () -> queue.hide(held, retry.delay(), 0));
            case Outcome.Release release -> queue.call(context, Operation.EXTEND, () -> queue.hide(held, release.delay(), -1));
            case Outcome.Poison poison -> {
                TestQueue target = context.cloud.queue(options.poisonQueue()).create();
                target.call(context, Operation.PUT, () -> target.add(held.text(), poison.error(), TestClock.FOREVER));
                context.queue(options.name()).delete(held);
            }
        }
    }
}
