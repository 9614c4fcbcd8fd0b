package io.lazuli.support.workflow;

import io.lazuli.role.CanceledException;
import io.lazuli.role.Pending;
import io.lazuli.role.Step;
import java.util.List;
import java.util.function.Supplier;

/** Something that a workflow waits for. Its {@code toString} names it in messages. */
abstract class Operation<T> implements Pending<T> {

    static final int NEVER = Integer.MAX_VALUE;

    final Flow flow;
    final Execution execution;
    private int overAt = NEVER;
    /** Null unless it has succeeded. That can also happen after it was given up. */
    private Supplier<T> result;
    private Supplier<RuntimeException> failure;
    private boolean resultLost;

    Operation(Flow flow) {
        this.flow = flow;
        this.execution = flow.execution;
    }

    /** Takes the outcome of an action that it has begun. */
    abstract void receive(HistoryEvent outcome);

    /** Whether an attempt or a child runs, whose outcome a cancellation has to wait for. */
    boolean isAtWork() {
        return false;
    }

    /** Whether it goes on after a cancellation, and leaves that to a later call. */
    boolean outlastsCancellation() {
        return false;
    }

    /** Begins nothing more, and asks what runs to end. */
    void windDown() {}

    /** The code has chosen it, so that it may now take what it has waited for. */
    void claim() {}

    /** The {@link Execution#nextMoment()} of its outcome. */
    int overAt() {
        return overAt;
    }

    final boolean isOver() {
        return overAt() != NEVER;
    }

    /** Also if the history has had no room for the result. */
    final boolean hasSucceeded() {
        return result != null || resultLost;
    }

    final void loseResult() {
        resultLost = true;
    }

    /** After a success. It throws an {@link IllegalArgumentException} if the result is lost. */
    final T result() {
        if (resultLost) {
            throw new IllegalArgumentException("the history has had no room for the result of " + this);
        }
        return result.get();
    }

    final void succeed(Supplier<T> value) {
        result = value;
        overAt = Math.min(overAt, execution.nextMoment());
    }

    /** The exception is made when it is thrown, so that its stack trace shows the code's line. */
    final void fail(Supplier<RuntimeException> exception) {
        if (overAt == NEVER) {
            failure = exception;
            overAt = execution.nextMoment();
        }
    }

    final void giveUp() {
        fail(() -> new CanceledException(this + " was canceled"));
    }

    @Override
    public final T get() {
        execution.replay.check();
        execution.awaitAny(List.of(this));
        claim();
        if (failure != null) {
            if (!outlastsCancellation()) {
                execution.throwIfCanceled();
            }
            throw failure.get();
        }
        return result();
    }

    @Override
    public final boolean isDone() {
        execution.replay.check();
        return isOver();
    }

    @Override
    public final void cancel() {
        execution.replay.check();
        if (!isOver()) {
            windDown();
            giveUp();
        }
    }

    @Override
    public final Pending<T> compensateWith(Step<? super T, ?> step) {
        execution.replay.check();
        flow.compensateIfSucceeded(this, step);
        return this;
    }
}
