package io.lazuli.support.workflow;

import io.lazuli.role.Retry;

/** A step with all its attempts. Each further one is a timer and a new task, unless the failure is permanent. */
final class StepCall<T> extends Call<T> {

    private final Steps.Declared declared;
    private final String input;
    private final int firstStep;
    private int attempts;

    StepCall(Flow flow, Steps.Declared declared, String input) {
        super(flow, declared.types().result());
        this.declared = declared;
        this.input = input;
        execution.replay.weigh(input);
        this.firstStep = execution.script.nextStep();
        resume();
    }

    @Override
    boolean outlastsCancellation() {
        return declared.step().runsEvenIfCanceled();
    }

    @Override
    void resume() {
        if (!isWindingDown()) {
            attempts++;
            work(step -> new Action.ScheduleTask(step, declared.taskName(), input, Task.tagsOf(attempts, firstStep)));
        }
    }

    @Override
    void failed(Failure failure) {
        // A worker that is no role never calls a failure permanent.
        if (failure.permanent() || attempts >= Retry.MAX_ATTEMPTS || isWindingDown()) {
            failFinally(declared.step().name(), attempts == 1 ? " has failed: " : " has failed " + attempts + " times: ",
                    failure);
        } else {
            execution.beginTimer(this, declared.step().retry().delayAfter(attempts));
        }
    }

    @Override
    void stop() {
        if (!isAtWork()) {
            giveUp();
        }
    }

    @Override
    public String toString() {
        return "the " + declared.step();
    }
}
