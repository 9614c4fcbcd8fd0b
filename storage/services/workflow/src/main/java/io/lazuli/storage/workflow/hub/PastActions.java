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
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * The actions of a history, and which of them the code has chosen. The protocol has no retries, so they are told by their form: a
 * timer after a failure, and a call with the name and input of one that has failed. A role tags them instead. Pure.
 */
final class PastActions {

    /** A role tags each attempt but the first with the id of that. */
    private static final String FIRST_STEP_TAG = "firstStep";

    private record Call(String name, String input) {}

    /** The failures of one episode that may be retried. */
    private static final class RetryableFailures {
        final List<Long> failures = new ArrayList<>();
        int timers;
        int retries;
    }

    private record Unanswered(long number, RetryableFailures failedCalls) {}

    /** In their order, by their ids. */
    final SequencedMap<Integer, RewindPlan.Taken> all = new LinkedHashMap<>();
    /** The numbers of the failures that a retry or its timer has answered. */
    final Set<Long> retried = new HashSet<>();
    /** The code had seen the incoming events below these numbers at its last action, and at the last that is no retry. */
    long lastActionAt;
    long lastDecisionAt;
    /** How many rows of episodes there are up to the last action. */
    int rows;
    /** The actions that were made within a critical section, by their ids. */
    final Set<Integer> underLock = new HashSet<>();
    /** Whether a section was open in the last episode. */
    boolean endedUnderLock;

    private final HistoryRows history;
    private final boolean ofRole;
    /** By the id of a call, what the code had seen at its first attempt. */
    private final Map<Integer, Long> firstAttemptAt = new HashMap<>();
    private final NavigableSet<Long> signals = new TreeSet<>();
    /** The failures that no retry has followed yet. */
    private final Map<Call, Deque<Unanswered>> unanswered = new HashMap<>();
    /** As {@link #lastDecisionAt}, without timers. */
    private long lastEffectAt;
    private boolean locked;

    PastActions(HistoryRows history, boolean ofRole) {
        this.history = history;
        this.ofRole = ofRole;
        long seenTo = history.head().getFirstEvent();
        lastActionAt = seenTo;
        lastDecisionAt = seenTo;
        lastEffectAt = seenTo;
        List<RetryableFailures> failedEpisodes = new ArrayList<>();
        for (int number = 0; number < history.episodes().size(); number++) {
            EpisodeRow row = history.episodes().get(number);
            if (row.getStartedMillis() != 0) {
                failedEpisodes.add(take(seenTo, row.getTakenTo()));
                seenTo = row.getTakenTo();
                endedUnderLock = locked;
            }
            for (Event event : row.getEventsList().stream().filter(Events::isAction).toList()) {
                add(new RewindPlan.Taken(event, number, seenTo), !event.hasTimerCreated() ? repeats(event)
                        : ++failedEpisodes.getLast().timers <= failedEpisodes.getLast().failures.size());
            }
        }
        // A timer whose retry has not come yet may be for any failure of its episode.
        failedEpisodes.stream().filter(failedCalls -> failedCalls.timers > failedCalls.retries)
                .forEach(failedCalls -> retried.addAll(failedCalls.failures));
    }

    /**
     * Whether the code may have gone on without the call. It has had an effect after the episode of the first attempt, or has
     * seen a signal before the outcome.
     *
     * @param outcome its number; {@link Long#MAX_VALUE} if there is none
     */
    boolean isOvertaken(RewindPlan.Taken call, long outcome) {
        long begunAt = firstAttemptAt.get(call.event().getId());
        return lastEffectAt > begunAt || (signals.ceiling(begunAt) instanceof Long signal && signal < outcome);
    }

    static boolean fails(Event event) {
        return event.hasTaskFailed() || event.hasChildFailed() || event.hasEntityFailed();
    }

    /** Whether a role makes no further attempt after this failure. */
    static boolean isFinal(Event failure) {
        return failure.hasChildFailed() || failure.getTaskFailed().getFailure().getPermanent();
    }

    static String nameOf(Event call) {
        if (call.hasEntityCalled()) {
            return call.getEntityCalled().getTarget().getValue() + " " + call.getEntityCalled().getOperation();
        }
        return call.hasTaskScheduled() ? call.getTaskScheduled().getName() : call.getChildCreated().getName();
    }

    /** Notes the incoming events of one episode. */
    private RetryableFailures take(long from, long to) {
        RetryableFailures failedCalls = new RetryableFailures();
        history.incoming().subMap(from, to).forEach((number, event) -> {
            if (event.hasSignal()) {
                signals.add(number);
            } else if (fails(event) && !(ofRole && isFinal(event)) && all.containsKey(Events.stepOf(event))) {
                failedCalls.failures.add(number);
                unanswered.computeIfAbsent(callOf(all.get(Events.stepOf(event)).event()), first -> new ArrayDeque<>())
                        .add(new Unanswered(number, failedCalls));
            }
        });
        return failedCalls;
    }

    /** Notes the failure that the action answers. A call that an SDK repeats after other effects is no mere retry. */
    private boolean repeats(Event action) {
        Deque<Unanswered> failures = Events.isOneWay(action) ? null : unanswered.get(callOf(action));
        if (failures == null || failures.isEmpty()) {
            return false;
        }
        Unanswered failure = failures.stream().filter(one -> one.failedCalls.timers > one.failedCalls.retries).findFirst()
                .orElse(failures.getLast());
        failures.remove(failure);
        failure.failedCalls.retries++;
        retried.add(failure.number);
        firstAttemptAt.put(action.getId(), firstAttemptAt.get(Events.stepOf(history.incoming().get(failure.number))));
        return ofRole || failure.number >= lastEffectAt;
    }

    private void add(RewindPlan.Taken action, boolean retry) {
        all.put(action.event().getId(), action);
        firstAttemptAt.putIfAbsent(action.event().getId(), action.seenTo());
        locked = action.event().hasLockRequested() || (locked && !action.event().hasUnlockSent());
        if (locked) {
            underLock.add(action.event().getId());
            endedUnderLock = true;
        }
        rows = action.row() + 1;
        lastActionAt = action.seenTo();
        lastDecisionAt = retry ? lastDecisionAt : action.seenTo();
        lastEffectAt = retry || action.event().hasTimerCreated() ? lastEffectAt : action.seenTo();
    }

    private Call callOf(Event action) {
        if (ofRole) {
            return new Call("", action.getTaskScheduled().getTagsOrDefault(FIRST_STEP_TAG, Integer.toString(action.getId())));
        }
        StringValue input = action.hasEntityCalled() ? action.getEntityCalled().getInput()
                : action.hasTaskScheduled() ? action.getTaskScheduled().getInput() : action.getChildCreated().getInput();
        return new Call(nameOf(action), input.getValue());
    }
}
