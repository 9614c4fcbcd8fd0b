package io.lazuli.support.workflow;

import io.lazuli.role.CanceledException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * The state of a workflow during one replay. A wait takes in one episode after the other until its condition holds. All that has
 * come in for an episode is applied before the code goes on.
 */
final class Execution {

    /** The end of the year 9999, as for any time of a hub. */
    private static final long MAX_MILLIS = 253_402_300_799_000L;
    private static final String NO_REASON = "no reason was given";
    /** After a limit, so many children are canceled in one episode. */
    private static final int MAX_CANCELS = 1_000;
    /** After a limit, the code may start steps that outlast a cancellation until they weigh so much. */
    private static final int MAX_CLEANUP_CHARS = 1 << 20;
    private static final int CLEANUP_STEP_CHARS = 1_000;

    /** Leads out of the code after a limit. It is an error, so that no loop of retries catches it. */
    static final class OverLimit extends Error {
        OverLimit(String message) {
            super(message, null, false, false);
        }
    }

    /** A cancellation is thrown once, and later ones are ignored. */
    private enum Cancellation { NONE, ARRIVED, THROWN, TOO_LATE }

    final Replay replay;
    final WorkflowCode code;
    final Script script;
    final ReplayLog log;
    final Signals signals = new Signals(this);
    /** Steps and children, in the order of their starts. */
    final List<Call<?>> calls = new ArrayList<>();
    HistoryEvent.Started started;
    String customStatus;
    /** What may explain a later mismatch. */
    String oddity = "";
    /** The message of the limit that the workflow has passed; null if there is none. */
    String limit;

    private final Map<Integer, Operation<?>> open = new LinkedHashMap<>();
    private final Deque<ChildCall<?>> childrenToCancel = new ArrayDeque<>();
    private int cleanupChars;
    private boolean compensating;
    private Cancellation cancellation = Cancellation.NONE;
    private HistoryEvent.Signaled cancelSignal;
    private int moment;

    Execution(Replay replay, Episode episode) {
        this.replay = replay;
        this.code = replay.code;
        this.script = new Script(episode, code.steps);
        this.log = new ReplayLog(code.context.logger(), replay.workflowId,
                () -> script.isFresh() && !replay.isDecided());
    }

    /** Counts on. It tells which of two things was first. */
    int nextMoment() {
        return moment++;
    }

    int take(IntFunction<Action> action) {
        try {
            return script.take(action);
        } catch (Script.Mismatch e) {
            throw held(e);
        }
    }

    /** The operation gets the action's outcome. */
    void begin(Operation<?> operation, IntFunction<Action> action) {
        open.put(take(action), operation);
    }

    void beginTimer(Operation<?> operation, Duration delay) {
        long leftMillis = MAX_MILLIS - script.nowMillis();
        long delayMillis = delay.isNegative() ? 0 : delay.toSeconds() >= leftMillis / 1_000 ? leftMillis
                : delay.plusNanos(999_999).toMillis();
        begin(operation, step -> new Action.CreateTimer(step, script.nowMillis() + delayMillis));
    }

    /** Waits until one is done. A cancellation or a limit ends the wait as soon as none of them is at work or outlasts it. */
    void awaitAny(List<? extends Operation<?>> operations) {
        await(operations.getFirst(), () -> {
            if (operations.stream().anyMatch(Operation::isOver)) {
                return true;
            }
            if ((cancellation == Cancellation.ARRIVED || limit != null)
                    && operations.stream().noneMatch(one -> one.isAtWork() || one.outlastsCancellation())) {
                throwIfCanceled();
            }
            return false;
        });
    }

    /** @param awaited for the message of a mismatch */
    void await(Object awaited, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            cancelSomeChildren();
            if (script.isFresh()) {
                script.append(replay.awaitNext(proceed(), open.values().stream().anyMatch(Operation::isAtWork)));
            }
            try {
                script.next(awaited).forEach(this::apply);
            } catch (Script.Mismatch e) {
                throw held(e);
            }
        }
    }

    /** At the place of a rewind, takes in what has come since. The way in which a workflow ends depends on that. */
    void passRewind() {
        await("its rewind", () -> !script.isAtRewind());
    }

    /** One answer could not cancel all children, so after a limit they take turns. */
    void cancel(ChildCall<?> child) {
        if (limit == null) {
            take(step -> new Action.SendSignal(step, child.id(), HistoryEvent.Signaled.CANCEL, cancelPayload()));
        } else {
            childrenToCancel.add(child);
        }
    }

    boolean hasCanceledAllChildren() {
        return childrenToCancel.isEmpty();
    }

    Decision.Proceed proceed() {
        return new Decision.Proceed(script.actions(), customStatus);
    }

    void throwIfOverLimit() {
        if (limit != null && !compensating) {
            throw new OverLimit(limit);
        }
    }

    /** A step that outlasts a cancellation also starts after a limit, unless such steps are what has passed it. */
    void admitCleanup(String input) {
        cleanupChars += limit == null ? 0 : CLEANUP_STEP_CHARS + (input == null ? 0 : input.length());
        if (cleanupChars > MAX_CLEANUP_CHARS) {
            throwIfOverLimit();
        }
    }

    /** It also throws after a limit, and then each time. */
    void throwIfCanceled() {
        throwIfOverLimit();
        if (cancellation == Cancellation.ARRIVED) {
            cancellation = Cancellation.THROWN;
            throw new CanceledException(cancelReason());
        }
    }

    boolean hasUnseenCancellation() {
        return cancellation == Cancellation.ARRIVED;
    }

    boolean wasCanceled() {
        return cancellation == Cancellation.THROWN;
    }

    /** From now on a cancellation has no effect, also one that the code has not seen. */
    void beginCompensation() {
        compensating = true;
        cancellation = cancellation == Cancellation.THROWN ? cancellation : Cancellation.TOO_LATE;
    }

    /** The signals that the code has not taken, and a cancellation that it has not seen. */
    List<HistoryEvent.Signaled> leftOver() {
        List<HistoryEvent.Signaled> left = new ArrayList<>(signals.waiting());
        if (cancellation == Cancellation.ARRIVED) {
            left.add(cancelSignal);
        }
        return List.copyOf(left);
    }

    /** As JSON; null if there is none. */
    private String cancelPayload() {
        return cancelSignal == null ? null : cancelSignal.payload();
    }

    private String cancelReason() {
        String reason;
        try {
            reason = code.payloads.read(cancelSignal.payload(), String.class, "the reason");
        } catch (IllegalArgumentException noJsonString) {
            reason = cancelSignal.payload();
        }
        return reason == null || reason.isEmpty() ? NO_REASON : reason;
    }

    private void cancelSomeChildren() {
        for (int sent = 0; sent < MAX_CANCELS && !childrenToCancel.isEmpty(); sent++) {
            ChildCall<?> child = childrenToCancel.remove();
            take(step -> new Action.SendSignal(step, child.id(), HistoryEvent.Signaled.CANCEL, null));
        }
        if (!childrenToCancel.isEmpty()) {
            // It brings the next episode.
            new Timer(childrenToCancel.element().flow, Duration.ZERO);
        }
    }

    private void apply(HistoryEvent event) {
        switch (event) {
            case HistoryEvent.Started first -> started = first;
            case HistoryEvent.Completed completed -> outcome(completed.step(), event);
            case HistoryEvent.Failed failed -> outcome(failed.step(), event);
            case HistoryEvent.TimerFired fired -> outcome(fired.step(), event);
            case HistoryEvent.Signaled signal when signal.name().equals(HistoryEvent.Signaled.CANCEL) -> cancel(signal);
            case HistoryEvent.Signaled signal -> signals.add(signal);
            case HistoryEvent.LimitExceeded exceeded -> exceed(exceeded.message());
            case HistoryEvent.Rewound rewound -> throw new IllegalArgumentException("the script keeps " + event);
            case HistoryEvent.EpisodeStarted time -> throw new IllegalArgumentException("the script keeps " + event);
            case HistoryEvent.Taken taken -> throw new IllegalArgumentException("the script keeps " + event);
        }
    }

    private void outcome(int step, HistoryEvent event) {
        Operation<?> operation = open.remove(step);
        if (operation == null) {
            throw replay.held("the history has an outcome of action " + step + ", which the code has not taken");
        }
        operation.receive(event);
    }

    private void cancel(HistoryEvent.Signaled signal) {
        if (cancellation == Cancellation.NONE) {
            cancellation = Cancellation.ARRIVED;
            cancelSignal = signal;
            windDown();
        }
    }

    private void exceed(String message) {
        limit = message;
        if (!compensating) {
            windDown();
        }
    }

    private void windDown() {
        calls.stream().filter(call -> !call.outlastsCancellation()).forEach(Call::windDown);
    }

    private Replay.Exit held(Script.Mismatch mismatch) {
        return replay.held(mismatch.getMessage() + oddity);
    }
}
