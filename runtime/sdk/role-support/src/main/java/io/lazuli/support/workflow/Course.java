package io.lazuli.support.workflow;

import io.lazuli.role.CanceledException;
import io.lazuli.role.PermanentException;
import io.lazuli.role.StepFailedException;
import io.lazuli.role.WorkflowRole;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Leads a workflow from its start to its end: its version, its code, the steps that still run, and its compensations. */
final class Course {

    private static final String INVALID_INPUT = "InvalidInput";
    private static final String LIMIT_EXCEEDED = "LimitExceeded";
    /** With one of these among its causes, an exception is no bug. */
    private static final List<Class<? extends Exception>> INTENDED =
            List.of(StepFailedException.class, CanceledException.class, PermanentException.class, Payloads.TooLarge.class);
    private static final int MAX_CAUSES = 10;
    private static final int MAX_NAMED_COMPENSATIONS = 5;

    private final Replay replay;
    private final WorkflowCode code;
    private final Execution execution;
    /** Whether it has canceled a child or begun a compensation on its way to the end. */
    private boolean compensated;

    Course(Replay replay, Episode episode) {
        this.replay = replay;
        this.code = replay.code;
        this.execution = new Execution(replay, episode);
    }

    /** Returns if the workflow ends in this episode. A wait or a hold leaves with {@link Replay.Exit}. */
    Decision follow() {
        execution.await("its start", () -> execution.started != null);
        IntFunction<Action> end = end();
        execution.passRewind();
        execution.take(end);
        Decision.Proceed last = execution.proceed();
        return CarryOver.excess(replay.workflowId, last).<Decision>map(Decision.Hold::new).orElse(last);
    }

    private IntFunction<Action> end() {
        String version = execution.started.version();
        if (!version.matches("|[1-9][0-9]{0,8}")) {
            return refuse("the version of a workflow of a role is a number from 1 on, not '" + version + "'", true);
        }
        int number = version.isEmpty() ? 1 : Integer.parseInt(version);
        if (number > code.version) {
            throw replay.held("the workflow has version " + number + ", but the code has only version " + code.version);
        }
        return run(code.role, new Flow(execution, number));
    }

    private <I> IntFunction<Action> run(WorkflowRole<I, ?> role, Flow flow) {
        I input;
        try {
            input = code.payloads.read(execution.started.input(), code.types.input(), "the input");
        } catch (IllegalArgumentException e) {
            // Each continuation has a version, and code has written its input.
            return refuse(e.getMessage(), execution.started.version().isEmpty());
        }
        if (execution.started.version().isEmpty() && code.version > 1 && execution.script.isFresh()) {
            // Only a start or a continuation can give a version, and whoever starts a workflow does not know its code.
            return continueWith(execution.started.input());
        }
        String result;
        try {
            Object value = role.run(input, flow);
            replay.check();
            result = code.payloads.write(value, code.types.result(), "the result");
        } catch (Exception | Execution.OverLimit e) {
            replay.check();
            execution.oddity = "; before, it has thrown " + Failure.of(e, true).summary() + Replay.placeIn(e.getStackTrace());
            execution.passRewind();
            return abort(flow, code.holdsOnException && isBug(e) ? holdUntilCanceled(e) : e);
        }
        for (Call<?> call : execution.calls) {
            // A hub would drop a task of the last episode, but it keeps children.
            execution.await(call, () -> call.isOver() || call instanceof ChildCall);
        }
        if (execution.limit != null) {
            return abort(flow, new Execution.OverLimit(execution.limit));
        }
        return flow.continuation != null ? continueWith(flow.continuation.input()) : step -> new Action.Complete(step, result);
    }

    /** A start that does not fit is the starter's fault. Once other code has accepted it, it is a mismatch. */
    private IntFunction<Action> refuse(String reason, boolean byStarter) {
        if (!byStarter || !execution.script.isFresh()) {
            throw replay.held(reason);
        }
        return failWith(new Failure(INVALID_INPUT, reason, "", true));
    }

    private IntFunction<Action> continueWith(String input) {
        return step -> new Action.ContinueAsNew(step, input, Integer.toString(code.version), execution.leftOver());
    }

    private boolean isBug(Throwable thrown) {
        return execution.limit == null && !execution.wasCanceled()
                && causesOf(thrown).noneMatch(cause -> INTENDED.stream().anyMatch(type -> type.isInstance(cause)));
    }

    /**
     * Returns what the workflow ends with, once a cancellation or a limit has come. It also returns where the history goes on
     * with actions. Those are compensations from a time without the key, or else they are a mismatch.
     */
    private Throwable holdUntilCanceled(Throwable bug) {
        execution.calls.stream().filter(StepCall.class::isInstance).forEach(Call::windDown);
        execution.await("other code", () -> {
            boolean ends = execution.hasUnseenCancellation() || execution.limit != null || execution.script.expectsActions();
            if (!ends && execution.script.isFresh()) {
                throw replay.decided(new Decision.Hold("the code has thrown " + Failure.of(bug, true).summary()
                        + Replay.placeIn(bug.getStackTrace()) + "; deploy other code, or cancel the workflow"));
            }
            return ends;
        });
        try {
            execution.throwIfCanceled();
            return bug;
        } catch (CanceledException | Execution.OverLimit cause) {
            return cause;
        }
    }

    private IntFunction<Action> abort(Flow flow, Throwable thrown) {
        // A limit that only the way to the end has passed does not replace its cause.
        boolean byLimit = causesOf(thrown).anyMatch(Execution.OverLimit.class::isInstance);
        Failure failure = byLimit ? new Failure(LIMIT_EXCEEDED, execution.limit, "", true) : Failure.of(thrown, true);
        compensated = execution.wasCanceled()
                || execution.calls.stream().anyMatch(call -> call instanceof ChildCall && !call.isOver());
        execution.beginCompensation();
        execution.calls.forEach(Call::windDown);
        for (Call<?> call : execution.calls) {
            // Any compensation may be meant for a call that was given up.
            execution.await(call, () -> !call.isAtWork() || call.isOver() && flow.compensations.isEmpty());
        }
        execution.await("its children", execution::hasCanceledAllChildren);
        List<String> problems = compensate(flow);
        if (!problems.isEmpty()) {
            String message = failure.message() + "; compensations that have failed: " + problems.size() + "; "
                    + String.join("; ", problems.subList(0, Math.min(problems.size(), MAX_NAMED_COMPENSATIONS)));
            return failWith(new Failure(failure.type(), message, failure.stackTrace(), true));
        }
        boolean canceled = execution.wasCanceled() && causesOf(thrown).anyMatch(CanceledException.class::isInstance);
        return canceled ? step -> new Action.Cancel(step, new Failure(failure.type(), failure.message(), "", true))
                : failWith(failure);
    }

    private static Stream<Throwable> causesOf(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Returns what has failed. */
    private List<String> compensate(Flow flow) {
        List<String> problems = new ArrayList<>();
        for (Flow.Compensation compensation : flow.compensations.reversed()) {
            try {
                if (compensation.isDue().getAsBoolean()) {
                    compensated = true;
                    new StepCall<>(flow, compensation.step(), compensation.input().get()).get();
                }
            } catch (StepFailedException | IllegalArgumentException e) {
                problems.add(e.getMessage());
            }
        }
        return problems;
    }

    private IntFunction<Action> failWith(Failure failure) {
        execution.log.log(Level.WARNING, "it has failed: " + failure.summary());
        return step -> new Action.Fail(step, failure, compensated);
    }
}
