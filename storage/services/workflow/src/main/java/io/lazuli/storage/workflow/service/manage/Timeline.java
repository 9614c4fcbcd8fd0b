package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.rows.History;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Makes lines for people from a history. Pure.
 *
 * <p>The protocol has no retries: a worker sets a timer when a call has failed, and calls again when it has fired. So a call
 * counts as a further attempt if it has the name and input of one that has failed, and follows it in that way or at once. The
 * worker of a role also names the first attempt in a tag.
 */
final class Timeline {

    private record Call(String type, String name, String input) {

        static Call of(HistoryEvent action) {
            return new Call(action.type(), action.name(), action.payload());
        }
    }

    /** The calls that one episode has seen fail, and those of its timers that have fired in the present episode. */
    private static final class FailedCalls {

        final Map<Call, Set<Line>> failed = new HashMap<>();
        final Deque<Line> firedTimers = new ArrayDeque<>();
    }

    private static final String FIRST_STEP_TAG = "firstStep";

    private final SequencedSet<Line> lines = new LinkedHashSet<>();
    private final Map<Integer, Line.Try> open = new HashMap<>();
    private final Map<Line, FailedCalls> failedCallsByTimer = new HashMap<>();
    /** Those whose timers have fired in the present episode. */
    private final SequencedSet<FailedCalls> due = new LinkedHashSet<>();
    private FailedCalls present = new FailedCalls();

    private Timeline() {}

    static List<Line> of(History history) {
        Timeline timeline = new Timeline();
        history.past().forEach(event -> timeline.add(event, true));
        history.inbox().forEach(event -> timeline.add(event, false));
        return List.copyOf(timeline.lines);
    }

    /** @param taken whether the workflow's code has seen it */
    private void add(Event stored, boolean taken) {
        HistoryEvent event = HistoryPages.event(stored);
        switch (stored.getKindCase()) {
            case EPISODE_STARTED -> {
                due.forEach(failedCalls -> failedCalls.firedTimers.clear());
                due.clear();
                present = new FailedCalls();
            }
            case TASK_SCHEDULED -> call("step", event);
            case CHILD_CREATED -> call("child", event);
            case TIMER_CREATED -> {
                Line timer = begin("timer", event);
                open.put(event.step(), timer.last());
                failedCallsByTimer.put(timer, present);
            }
            case TASK_COMPLETED, TASK_FAILED, CHILD_COMPLETED, CHILD_FAILED, TIMER_FIRED -> answer(event);
            case ENTITY_CALLED -> open.put(event.step(), begin("call", event).last());
            case LOCK_REQUESTED -> open.put(event.step(), begin("lock", event).last());
            case ENTITY_COMPLETED, ENTITY_FAILED, LOCK_GRANTED -> answer(event);
            case UNLOCK_SENT -> moment("unlock", event);
            case SIGNAL -> begin("signal", event).last().outcome = taken ? event : null;
            case STARTED -> moment("started", event);
            case SIGNAL_SENT, ENTITY_SIGNALED -> moment("sent", event);
            case SUSPENDED -> moment("suspended", event);
            case RESUMED -> moment("resumed", event);
            case REWOUND -> moment("rewound", event);
            case LIMIT_EXCEEDED -> moment("limit", event);
            case ENDED -> moment("ended", event);
            // The end that follows a termination tells the same.
            case TERMINATED, KIND_NOT_SET -> { }
        }
    }

    private Line begin(String kind, HistoryEvent event) {
        Line line = new Line(kind, event);
        lines.add(line);
        return line;
    }

    private void moment(String kind, HistoryEvent event) {
        begin(kind, event).last().outcome = event;
    }

    /** The timer between two attempts leaves the timeline. */
    private void call(String kind, HistoryEvent action) {
        for (FailedCalls failedCalls : due) {
            if (!failedCalls.firedTimers.isEmpty() && repeats(action, failedCalls)) {
                lines.remove(failedCalls.firedTimers.removeFirst());
                return;
            }
        }
        if (!repeats(action, present)) {
            open.put(action.step(), begin(kind, action).last());
        }
    }

    /** Adds the action to the line that it repeats, if that is one of these. */
    private boolean repeats(HistoryEvent action, FailedCalls failedCalls) {
        String firstStep = action.tags() == null ? null : action.tags().get(FIRST_STEP_TAG);
        Set<Line> failed = failedCalls.failed.getOrDefault(Call.of(action), Set.of());
        Optional<Line> repeated = failed.stream()
                .filter(line -> firstStep == null || firstStep.equals(line.tries.getFirst().action.step().toString()))
                .findFirst();
        repeated.ifPresent(line -> {
            failed.remove(line);
            open.put(action.step(), line.repeat(action));
        });
        return repeated.isPresent();
    }

    private void answer(HistoryEvent outcome) {
        Line.Try answered = open.remove(outcome.step());
        if (answered == null) {
            return;
        }
        answered.outcome = outcome;
        if (outcome.failure() != null && !outcome.failure().permanent()) {
            present.failed.computeIfAbsent(Call.of(answered.action), first -> new LinkedHashSet<>()).add(answered.line);
        }
        if (failedCallsByTimer.remove(answered.line) instanceof FailedCalls failedCalls && !failedCalls.failed.isEmpty()) {
            failedCalls.firedTimers.add(answered.line);
            due.add(failedCalls);
        }
    }
}
