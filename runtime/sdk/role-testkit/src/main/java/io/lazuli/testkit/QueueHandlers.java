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
import io.lazuli.testkit.TestQueue.Operation;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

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
        synchronized (clock) {
            while (!context.stopping()) {
                clock.park(context::stopping,
                        () -> running.get() < options.concurrency() ? queue.nextVisible(Instant.MAX) : Instant.MAX);
                if (!context.stopping()) {
                    receive();
                }
            }
        }
        clock.park(() -> running.get() == 0);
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
            Outcome outcome = Attempts.make(options, held, this::handle);
            settle(queue.hide(held, visibility, 0), outcome);
        } catch (RoleStorageException e) {
            context.logger().log(Level.WARNING, e.getMessage());
        } finally {
            clock.change(running::decrementAndGet);
        }
    }

    private Outcome handle(RoleMessage message) {
        try {
            role.onMessage(message, context);
            if (context.stopping() && Thread.interrupted()) {
                throw new InterruptedException("the handler was interrupted");
            }
            return new Outcome.Done();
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
