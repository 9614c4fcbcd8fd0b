package io.lazuli.host.queue;

import io.lazuli.role.RoleQueue.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Counts the free handlers of a receiver. While its queue has a backlog, a handler that has finished leaves its message to be
 * deleted by the next receive, which also gets the next message for it. Its slot is free only when the message is deleted.
 */
final class HandlerSlots {

    /** @param deleted completes with false if the handler's thread has to delete it after all */
    record Finished(Message message, CompletableFuture<Boolean> deleted) {}

    /** Further messages wait for a turn or a receive. So handlers that finish together do not each open a connection. */
    static final int MAX_DELETING_ALONE = 4;

    private final Queue<Finished> finished = new ArrayDeque<>();
    private final Set<Finished> deletingAlone = new HashSet<>();
    private final Duration maxWait;
    private int free;
    private boolean backlog;
    private boolean stopped;

    /** @param maxWait of a finished message for a receive */
    HandlerSlots(int concurrency, Duration maxWait) {
        this.maxWait = maxWait;
        this.free = concurrency;
    }

    /** Returns when a handler is free or has finished, or at a stop. */
    synchronized void awaitAny() throws InterruptedException {
        while (free == 0 && finished.isEmpty() && !stopped) {
            wait();
        }
    }

    synchronized int free() {
        return free;
    }

    /** The caller has to complete each. */
    synchronized List<Finished> takeFinished(int max) {
        List<Finished> taken = new ArrayList<>();
        while (taken.size() < max && !finished.isEmpty()) {
            taken.add(finished.remove());
        }
        return taken;
    }

    /** For a message that was received for a slot which is free, or will be after a delete. */
    synchronized void acquire() {
        boolean interrupted = false;
        while (free == 0) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        free--;
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void release() {
        free++;
        notifyAll();
    }

    /**
     * Deletes the message with the next receive if one is about to come, and otherwise alone.
     *
     * @return false if it was somebody else's or gone
     */
    boolean delete(Message message, Predicate<Message> alone) {
        Finished waiting = new Finished(message, new CompletableFuture<>());
        offer(waiting);
        try {
            return waiting.deleted().get(maxWait.toMillis(), TimeUnit.MILLISECONDS) || alone.test(message);
        } catch (InterruptedException | ExecutionException | TimeoutException late) {
            // If a receive has taken it along, that may be why it is gone.
            boolean taken = !withdraw(waiting);
            return alone.test(message) || taken;
        } finally {
            endTurn(waiting);
        }
    }

    private synchronized void offer(Finished waiting) {
        finished.add(waiting);
        giveTurns();
        notifyAll();
    }

    private synchronized void endTurn(Finished waiting) {
        deletingAlone.remove(waiting);
        giveTurns();
    }

    private synchronized void giveTurns() {
        int turns = backlog ? 0 : MAX_DELETING_ALONE - deletingAlone.size();
        for (Finished next : takeFinished(stopped ? Integer.MAX_VALUE : turns)) {
            deletingAlone.add(next);
            next.deleted().complete(false);
        }
    }

    /** Whether so many messages wait that a receive is the cheaper way to delete them. */
    synchronized boolean hasManyFinished() {
        return finished.size() > MAX_DELETING_ALONE;
    }

    private synchronized boolean withdraw(Finished waiting) {
        return finished.remove(waiting);
    }

    /** @param now whether the next request of the receiver is a receive, which it sends as soon as a handler has finished */
    synchronized void setBacklog(boolean now) {
        backlog = now;
        giveTurns();
    }

    synchronized void stop() {
        stopped = true;
        setBacklog(false);
        notifyAll();
    }
}
