package io.lazuli.host.queue;

import io.lazuli.host.ErrorLine;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.Attempts;
import io.lazuli.role.delivery.Outcome;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.support.entity.NotBegunException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** One received message, from its handler to its settlement. A thread runs it, while a timer keeps its lease. */
final class Delivery {

    /** What the deliveries of one receiver share. */
    record Setup(
            QueueRole role, QueueOptions options, RoleContext context, MessageSource queue, Supervision supervision,
            LongSupplier nanos, LoggedFailures loggedFailures) {

        Duration visibility() {
            return Duration.ofSeconds(options.visibilityTimeoutMillis() / 1_000);
        }
    }

    private final Setup setup;
    private final MessageSource queue;
    private final Predicate<Message> deleter;
    /** With the newest pop receipt. */
    private volatile Message held;
    /** Guarded by this object, as all below. */
    private final MessageLease lease;
    /** Null unless the handler runs. Only then are renewals begun and interrupts sent. */
    private Thread handler;
    private boolean interrupted;
    /** Then nobody else can get the message. */
    private boolean queueDeleted;
    private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
    private String renewalProblem = "no answer";
    /** Of the handler's thread. See {@link NotBegunException#turn}. */
    private CompletableFuture<?> turn = CompletableFuture.completedFuture(null);

    /** @param deleter deletes as {@link MessageSource#delete} does */
    Delivery(Setup setup, Message received, long askedNanos, Predicate<Message> deleter) {
        this.deleter = deleter;
        this.setup = setup;
        this.queue = setup.queue();
        this.held = received;
        this.lease = new MessageLease(setup.visibility(), askedNanos);
    }

    boolean isLastAttempt() {
        return held.dequeueCount() == setup.options().maxAttempts();
    }

    void run() {
        settle(Attempts.make(setup.options(), held, this::handle));
        turn.join();
    }

    void settle(Outcome outcome) {
        try {
            switch (outcome) {
                case Outcome.Done done -> delete();
                case Outcome.Retry retry -> queue.hide(held, retry.delay());
                case Outcome.Release release -> queue.release(held, release.delay());
                case Outcome.Poison poison -> {
                    queue.putPoison(held.text(), poison.error());
                    delete();
                    log(Level.ERROR, "was moved to " + setup.options().poisonQueue() + ": " + poison.error(), null);
                }
            }
        } catch (RoleStorageException e) {
            log(Level.WARNING, "may come again after its visibility timeout: " + e.getMessage(), null);
        }
    }

    synchronized void tick() {
        switch (handler == null || queueDeleted ? MessageLease.Step.NONE : lease.tick(setup.nanos().getAsLong())) {
            case NONE -> { }
            case RENEW -> {
                if (renewal.isDone()) {
                    renewal = CompletableFuture.runAsync(this::renew, Thread::startVirtualThread);
                }
            }
            case INTERRUPT -> {
                interrupt();
                log(Level.WARNING, "cannot be kept hidden, so its handler is interrupted: " + renewalProblem, null);
            }
            case GIVE_UP -> {
                log(Level.ERROR, "is about to reappear, and its handler ignores the interrupt; the instance is ended", null);
                Thread.ofPlatform().daemon().start(setup.supervision()::giveUp);
            }
        }
    }

    synchronized void interrupt() {
        interrupted = true;
        if (handler != null) {
            handler.interrupt();
        }
    }

    private Outcome handle(RoleMessage message) {
        if (!begin()) {
            return new Outcome.Release(Duration.ZERO);
        }
        Throwable failure = null;
        try {
            setup.role().onMessage(message, setup.context());
        } catch (Throwable e) {
            failure = e;
        }
        boolean blameless;
        CompletableFuture<Void> lastRenewal;
        synchronized (this) {
            handler = null;
            // Code that catches an interrupt, restores the flag and returns has not done its work.
            if (Thread.interrupted() && interrupted && failure == null) {
                failure = new InterruptedException("the handler was interrupted");
            }
            blameless = lease.isLost() || (setup.context().stopping() && !setup.supervision().isStopUnplanned());
            lastRenewal = renewal;
        }
        // It changes the pop receipt.
        lastRenewal.join();
        if (failure == null) {
            return new Outcome.Done();
        }
        if (failure instanceof NotBegunException skipped) {
            turn = skipped.turn();
            log(Level.INFO, "is given back, because the actor has not begun it", null);
            return new Outcome.Release(Duration.ZERO);
        }
        if (blameless) {
            log(Level.INFO, "is given back unfinished", failure);
        } else {
            boolean isNew = setup.loggedFailures().isNew(held.id(), failure);
            log(Level.WARNING, "failed in attempt " + message.attempt() + " of " + message.maxAttempts()
                    + (isNew ? "" : ", as before: " + ErrorLine.of(failure)), isNew ? failure : null);
        }
        return Attempts.failed(setup.options(), message, failure, blameless);
    }

    private synchronized boolean begin() {
        if (interrupted || setup.context().stopping() || !lease.mayBegin(setup.nanos().getAsLong())) {
            return false;
        }
        handler = Thread.currentThread();
        return true;
    }

    /** After a lost answer the receipt is stale and every renewal fails. The lease from before it still holds. */
    private void renew() {
        long askedNanos = setup.nanos().getAsLong();
        try {
            held = queue.hide(held, setup.visibility());
            synchronized (this) {
                lease.renewed(askedNanos);
            }
        } catch (RoleStorageException e) {
            synchronized (this) {
                renewalProblem = e.getMessage();
                queueDeleted = e.code().equals("QueueNotFound");
            }
        }
    }

    private void delete() {
        if (!deleter.test(held)) {
            log(Level.WARNING, "was deleted already, or has another pop receipt and comes again", null);
        }
    }

    private void log(Level level, String what, Throwable thrown) {
        setup.context().logger().log(level, "message " + held.id() + " " + what, thrown);
    }
}
