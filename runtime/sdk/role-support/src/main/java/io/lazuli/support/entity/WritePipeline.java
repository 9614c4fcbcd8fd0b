package io.lazuli.support.entity;

import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The way of one copy to the store if its role has {@code writes = pipelined}. A write of events is acknowledged to the behavior
 * at once, and those that come while a request is with the node share the next commit. All requests go to the node one at a time
 * and in their order. After a failed write none does any more. Safe for any thread.
 */
final class WritePipeline {

    /** Of all copies of an instance. Beyond it a behavior waits for its commit, as without a pipeline. */
    static final long MAX_PENDING_BYTES = 4 << 20;
    /** The commands that wait for a commit count too. Beyond this they are refused. */
    static final long MAX_PENDING_WITH_COMMANDS_BYTES = 16 << 20;
    /** Of one copy. Reminders between its events keep those from sharing a commit, and then its behavior waits too. */
    static final int MAX_STEPS_AHEAD = 8;
    /** Nothing waits for a reminder, so only this keeps a loop from setting them without end. One more ends the copy. */
    static final int MAX_STEPS = 10_000;
    /** What a write or follower takes in memory beside its payloads. */
    private static final int WRITE_BYTES = 256;

    private record Follower(long bytes, CompletableFuture<Void> mayLeave) {}

    /** One request to the node. */
    private static final class Step {
        final boolean write;
        final CompletableFuture<Reply> done = new CompletableFuture<>();
        final Queue<Follower> followers = new ArrayDeque<>(0);
        final Request first;
        /** The writes of events, if it stands for such. */
        final List<JournalRequest.WriteEvents> gathered = new ArrayList<>(1);
        int events;
        long bytes;

        Step(Request first, boolean write) {
            this.first = first;
            this.write = write;
        }

        /** Pekko's rules for one writer hold within a step, since the node sees only the whole. */
        boolean takes(JournalRequest.WriteEvents next, long nextBytes) {
            if (gathered.isEmpty()) {
                return false;
            }
            JournalRequest.WriteEvents last = gathered.getLast();
            return next.firstSequenceNr() == last.lastSequenceNr() + 1 && next.replace() == last.replace()
                    && !next.events().isEmpty() && !last.events().isEmpty()
                    && next.events().getFirst().writerUuid().equals(last.events().getFirst().writerUuid())
                    && events + next.events().size() <= JournalEntry.MAX_WRITE_EVENTS
                    && bytes + nextBytes <= JournalEntry.MAX_WRITE_BYTES;
        }

        /** Of several durable states only the last is stored. */
        Request request() {
            if (gathered.size() < 2) {
                return first;
            }
            JournalRequest.WriteEvents last = gathered.getLast();
            return new JournalRequest.WriteEvents(last.id(), gathered.getFirst().firstSequenceNr(), last.lastSequenceNr(),
                    last.replace() ? last.events() : gathered.stream().flatMap(one -> one.events().stream()).toList(),
                    last.replace());
        }
    }

    private final Endpoint node;
    private final Consumer<CompletionStage<Reply>> guard;
    private final AtomicLong pendingBytes;
    /** The first is with the node, or has just been answered. */
    private final Deque<Step> steps = new ArrayDeque<>(2);
    /** Null when all writes are durable and their followers have left. */
    private Step lastWrite;
    /** Null unless a write has failed. */
    private Throwable failure;

    /**
     * @param guard is told of each commit before the behavior hears of a write in it, with this object's lock
     * @param pendingBytes shared by the copies of an instance
     */
    WritePipeline(Endpoint node, Consumer<CompletionStage<Reply>> guard, AtomicLong pendingBytes) {
        this.node = node;
        this.guard = guard;
        this.pendingBytes = pendingBytes;
    }

    /** Events or the change of a reminder. Completes at once unless too much is pending. */
    CompletionStage<Reply> write(Request request) {
        long bytes = WRITE_BYTES + switch (request) {
            case JournalRequest.WriteEvents write -> write.events().stream().mapToLong(JournalEntry::sizeBytes).sum();
            case EntityRequest.Remind remind -> remind.command().length;
            default -> 0;
        };
        boolean room = pendingBytes.addAndGet(bytes) <= MAX_PENDING_BYTES;
        Step step;
        boolean idle;
        synchronized (this) {
            idle = steps.isEmpty();
            if (steps.size() >= MAX_STEPS) {
                pendingBytes.addAndGet(-bytes);
                failure = failure != null ? failure : new RequestException(MAX_STEPS + " writes of the key wait for the store");
                CompletableFuture<Reply> refused = CompletableFuture.failedFuture(failure);
                guard.accept(refused);
                return refused;
            }
            if (!(steps.size() > 1 && request instanceof JournalRequest.WriteEvents next && steps.getLast().takes(next, bytes))) {
                steps.add(new Step(request, true));
                guard.accept(steps.getLast().done);
            }
            step = steps.getLast();
            lastWrite = step;
            step.bytes += bytes;
            if (request instanceof JournalRequest.WriteEvents write) {
                step.gathered.add(write);
                step.events += write.events().size();
            }
            room &= failure == null && steps.size() <= MAX_STEPS_AHEAD;
        }
        if (idle) {
            run(step);
        }
        return room && !step.done.isDone() ? CompletableFuture.completedFuture(Reply.DONE) : step.done;
    }

    /** Any other request, behind the writes so far. Completes with the node's reply. */
    CompletionStage<Reply> ask(Request request) {
        Step step = new Step(request, false);
        boolean idle;
        synchronized (this) {
            idle = steps.isEmpty();
            steps.add(step);
        }
        if (idle) {
            run(step);
        }
        return step.done;
    }

    /**
     * Completes when the writes so far are durable, in the order of the calls and before the answers that wait for the same.
     * Fails if one of those writes does, or if too much is pending.
     *
     * @param bytes what the caller holds meanwhile
     */
    synchronized CompletableFuture<Void> durable(long bytes) {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        if (lastWrite == null) {
            return CompletableFuture.completedFuture(null);
        }
        Follower follower = new Follower(WRITE_BYTES + bytes, new CompletableFuture<>());
        if (pendingBytes.addAndGet(follower.bytes()) > MAX_PENDING_WITH_COMMANDS_BYTES) {
            pendingBytes.addAndGet(-follower.bytes());
            return CompletableFuture.failedFuture(new RequestException("too many commands of the instance wait for commits"));
        }
        lastWrite.followers.add(follower);
        return follower.mayLeave();
    }

    /** A loop, since a node that has gone fails any number of steps at once. */
    private void run(Step first) {
        for (Step step = first; step != null; ) {
            Step sent = step;
            CompletableFuture<Reply> reply = send(sent);
            if (!reply.isDone()) {
                reply.whenComplete((value, thrown) -> run(finish(sent, reply)));
                return;
            }
            step = finish(sent, reply);
        }
    }

    private CompletableFuture<Reply> send(Step step) {
        Request request;
        synchronized (this) {
            if (failure != null) {
                return CompletableFuture.failedFuture(failure);
            }
            request = step.request();
        }
        return CompletableFuture.completedFuture(request).thenCompose(node::ask);
    }

    /** Returns the next step, or null. */
    private Step finish(Step step, CompletableFuture<Reply> reply) {
        Throwable thrown = reply.isCompletedExceptionally() ? reply.exceptionNow() : null;
        synchronized (this) {
            failure = step.write && failure == null ? thrown : failure;
        }
        pendingBytes.addAndGet(-step.bytes);
        for (Follower follower = nextFollower(step); follower != null; follower = nextFollower(step)) {
            pendingBytes.addAndGet(-follower.bytes());
            settle(follower.mayLeave(), null, thrown);
        }
        settle(step.done, thrown == null ? reply.join() : null, thrown);
        synchronized (this) {
            steps.remove();
            return steps.peek();
        }
    }

    /** One that comes meanwhile still gets behind the others. */
    private synchronized Follower nextFollower(Step step) {
        if (step.followers.isEmpty() && step.equals(lastWrite)) {
            lastWrite = null;
        }
        return step.followers.poll();
    }

    private static <T> void settle(CompletableFuture<T> future, T value, Throwable thrown) {
        if (thrown == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(thrown);
        }
    }
}
