package io.lazuli.storage.workflow.hub;

import com.google.protobuf.StringValue;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.rows.HistoryRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The actions of a history, and which of them the code has chosen. The protocol has no retries, so they are told by their form: a
 * timer after a failure, and a call with the name and input of one that has failed. A role also tags them. Pure.
 */
final class PastActions {

    /** A role tags each attempt but the first with the id of that. */
    private static final String FIRST_STEP_TAG = "firstStep";

    private record Call(String name, String input) {}

    /** The numbers of the failures of one episode, and how many timers it has set. */
    private record Setback(List<Long> failures, long timers) {}

    /** In their order, by their ids. */
    final SequencedMap<Integer, RewindPlan.Taken> all = new LinkedHashMap<>();
    /** The numbers of the failures that a retry or its timer has answered. */
    final Set<Long> retried = new HashSet<>();
    /** The code had seen the incoming events below these numbers at its last action, and at the last that is no retry. */
    long lastActionAt;
    long lastDecisionAt;
    /** How many rows of episodes there are up to the last action. */
    int rows;

    private final HistoryRows history;
    private final boolean ofRole;
    /** By the id of a call, what the code had seen at its first attempt. */
    private final Map<Integer, Long> firstAttemptAt = new HashMap<>();
    /** The numbers of the failures that no retry has followed yet. */
    private final Map<Call, Deque<Long>> unanswered = new HashMap<>();
    /** As {@link #lastDecisionAt}, without timers. */
    private long lastEffectAt;

    PastActions(HistoryRows history, boolean ofRole) {
        this.history = history;
        this.ofRole = ofRole;
        long seenTo = history.head().getFirstEvent();
        lastActionAt = seenTo;
        lastDecisionAt = seenTo;
        lastEffectAt = seenTo;
        List<Setback> setbacks = new ArrayList<>();
        List<Long> failures = List.of();
        long timers = 0;
        for (int number = 0; number < history.episodes().size(); number++) {
            EpisodeRow row = history.episodes().get(number);
            if (row.getStartedMillis() != 0) {
                setbacks.add(new Setback(failures, timers));
                failures = noteFailures(seenTo, row.getTakenTo());
                seenTo = row.getTakenTo();
                timers = 0;
            }
            for (Event event : row.getEventsList().stream().filter(Events::isAction).toList()) {
                add(new RewindPlan.Taken(event, number, seenTo),
                        event.hasTimerCreated() ? ++timers <= failures.size() : repeats(event));
            }
        }
        setbacks.add(new Setback(failures, timers));
        // A timer whose retry has not come yet may be for any failure of its episode.
        setbacks.stream().filter(setback -> setback.timers > setback.failures.stream().filter(retried::contains).count())
                .forEach(setback -> retried.addAll(setback.failures));
    }

    /** Whether the code has had an effect after the episode of the call's first attempt. It may have gone on without the call. */
    boolean isOvertaken(RewindPlan.Taken call) {
        return lastEffectAt > firstAttemptAt.get(call.event().getId());
    }

    static boolean fails(Event event) {
        return event.hasTaskFailed() || event.hasChildFailed();
    }

    /** Whether a role makes no further attempt after this failure. */
    static boolean isFinal(Event failure) {
        return failure.hasChildFailed() || failure.getTaskFailed().getFailure().getPermanent();
    }

    static String nameOf(Event call) {
        return call.hasTaskScheduled() ? call.getTaskScheduled().getName() : call.getChildCreated().getName();
    }

    /** Returns the numbers of those that may be retried. */
    private List<Long> noteFailures(long from, long to) {
        List<Long> failures = new ArrayList<>();
        history.incoming().subMap(from, to).forEach((number, event) -> {
            if (fails(event) && !(ofRole && isFinal(event)) && all.containsKey(Events.stepOf(event))) {
                failures.add(number);
                unanswered.computeIfAbsent(callOf(all.get(Events.stepOf(event)).event()), first -> new ArrayDeque<>())
                        .add(number);
            }
        });
        return failures;
    }

    /** Notes the failure that the action answers, if it is a retry. */
    private boolean repeats(Event action) {
        boolean possible = ofRole ? action.getTaskScheduled().containsTags(FIRST_STEP_TAG) : !action.hasSignalSent();
        Deque<Long> failures = possible ? unanswered.get(callOf(action)) : null;
        if (failures == null || failures.isEmpty()) {
            return false;
        }
        long failure = failures.remove();
        retried.add(failure);
        firstAttemptAt.put(action.getId(), firstAttemptAt.get(Events.stepOf(history.incoming().get(failure))));
        return true;
    }

    private void add(RewindPlan.Taken action, boolean retry) {
        all.put(action.event().getId(), action);
        firstAttemptAt.putIfAbsent(action.event().getId(), action.seenTo());
        rows = action.row() + 1;
        lastActionAt = action.seenTo();
        lastDecisionAt = retry ? lastDecisionAt : action.seenTo();
        lastEffectAt = retry || action.event().hasTimerCreated() ? lastEffectAt : action.seenTo();
    }

    private static Call callOf(Event action) {
        StringValue input =
                action.hasTaskScheduled() ? action.getTaskScheduled().getInput() : action.getChildCreated().getInput();
        return new Call(nameOf(action), input.getValue());
    }
}
