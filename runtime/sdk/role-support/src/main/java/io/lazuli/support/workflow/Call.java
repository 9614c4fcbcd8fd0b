package io.lazuli.support.workflow;

import io.lazuli.role.StepFailedException;
import java.lang.reflect.Type;
import java.util.function.IntFunction;

/** A step or a child: an operation that runs elsewhere, and whose result is recorded. */
abstract class Call<T> extends Operation<T> {

    /** The type of failure that a hub stores in place of a result, when a history is far beyond its limit. */
    private static final String RESULT_NOT_KEPT = "ResultNotKept";

    private final Type resultType;
    private boolean atWork;
    private boolean windingDown;

    Call(Flow flow, Type resultType) {
        super(flow);
        this.resultType = resultType;
        execution.calls.add(this);
    }

    /** An attempt or the child has failed. */
    abstract void failed(Failure failure);

    /** Called once, and not after its end. */
    abstract void stop();

    /** The wait before another attempt is over. */
    void resume() {}

    final void work(IntFunction<Action> action) {
        execution.begin(this, action);
        atWork = true;
    }

    final boolean isWindingDown() {
        return windingDown;
    }

    final void failFinally(String name, String how, Failure failure) {
        fail(() -> new StepFailedException(this + how + failure.summary(), name, failure.type(), failure.message()));
    }

    @Override
    final boolean isAtWork() {
        return atWork;
    }

    @Override
    final void windDown() {
        if (!windingDown && !isOver()) {
            windingDown = true;
            stop();
        }
    }

    @Override
    final void receive(HistoryEvent outcome) {
        atWork = false;
        switch (outcome) {
            case HistoryEvent.Completed completed -> succeed(() -> read(completed.result()));
            case HistoryEvent.Failed failed -> {
                if (failed.failure().type().equals(RESULT_NOT_KEPT)) {
                    loseResult();
                }
                failed(failed.failure());
            }
            default -> resume();
        }
    }

    /** Other code has written it, so this is a mismatch and no failure. */
    private T read(String result) {
        try {
            return execution.code.payloads.read(result, resultType, "the result of " + this);
        } catch (IllegalArgumentException e) {
            throw execution.replay.held(e.getMessage());
        }
    }
}
