package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Compensation;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides from the history of a failed workflow what a rewind undoes. Pure.
 *
 * <p>Every action stays, and so does every success. The episodes behind the last action are undone, so their events wait in the
 * inbox again. A failure is dropped only if the code has not acted on it. Then its step is open again.
 */
public final class RewindPlan {

    /** A role tags each attempt but the first. */
    private static final String ATTEMPT_TAG = "attempt";
    /** It is in the message of a role's workflow that has ended so. */
    private static final String FAILED_COMPENSATIONS = "; compensations that have failed: ";

    /**
     * An action of the history.
     *
     * @param row that has it
     * @param seenTo the code had seen the incoming events below this number
     */
    public record Taken(Event event, int row, long seenTo) {}

    /** @param rewinds false if the code may have gone on without it, so that it stays as it is */
    public record Rejoined(Taken created, boolean rewinds) {}

    private record Call(String name, String input) {}

    final HistoryRows history;
    /** The numbers of the incoming events that are deleted. */
    final Set<Long> dropped = new HashSet<>();
    final List<Taken> tasks = new ArrayList<>();
    final List<Taken> timers = new ArrayList<>();
    /** Activities that never got an outcome, and that the code may have given up. They fail instead of running. */
    final List<Taken> givenUp = new ArrayList<>();

    private final List<Rejoined> children = new ArrayList<>();
    private final List<Taken> actions = new ArrayList<>();
    /** The numbers of the outcomes of each step. Only those that came after the end can repeat one. */
    private final Map<Integer, List<Long>> outcomes = new HashMap<>();
    private final Failure ending;
    private final boolean ofRole;
    /** As {@link Taken#seenTo} of the last action, of the last that is no retry, and of the last such that is no timer. */
    private long lastActionAt;
    private long lastDecisionAt;
    private long lastEffectAt;
    /** The last episode has taken the incoming events from this number on. */
    private long lastEpisodeFrom;
    private int keptRows;

    /** @param inDeployment whether the hub is that of a deployment, and so may have workflows of roles */
    public RewindPlan(HistoryRows history, boolean inDeployment) {
        this.history = history;
        this.ending = history.end().map(end -> end.getEnded().getFailure()).orElse(Failure.getDefaultInstance());
        Head head = history.head();
        // Before format level 21 only the names of its steps tell the workflow of a role.
        this.ofRole = head.getOfRole() || (inDeployment && head.getFirstExecution() == 0 && history.episodes().stream()
                .flatMap(row -> row.getEventsList().stream())
                .anyMatch(event -> event.getTaskScheduled().getName().startsWith(head.getName() + ".")));
        history.incoming().forEach((number, event) ->
                outcomes.computeIfAbsent(Events.stepOf(event), first -> new ArrayList<>()).add(number));
        readActions();
        long lastWake = history.incoming().headMap(lastEffectAt, false).descendingMap().entrySet().stream()
                .filter(entry -> entry.getValue().hasTimerFired() || entry.getValue().hasSignal()).map(Map.Entry::getKey)
                .findFirst().orElse(Long.MIN_VALUE);
        actions.stream().filter(action -> !action.event.hasSignalSent()).forEach(action -> decide(action, lastWake));
    }

    /** Why the workflow cannot be rewound. It continues a sentence whose subject is the workflow. */
    public Optional<String> refusal() {
        Head head = history.head();
        if (head.getStatus() != Status.FAILED) {
            return Optional.of(notFailed(head));
        }
        if (head.getCompensation() == Compensation.COMPENSATION_BEGUN) {
            return Optional.of("has begun to compensate, which cannot be undone; restart it");
        }
        if (hasLostEvents()) {
            return Optional.of("has passed a limit that a rewind would meet again; restart it");
        }
        return ofRole && head.getCompensation() != Compensation.COMPENSATION_NOT_BEGUN && mayHaveCompensated()
                ? Optional.of("may have run compensations, which its history does not tell from steps; restart it")
                : Optional.empty();
    }

    public static String notFailed(Head head) {
        return "is " + Phase.of(head).word() + "; only a failed workflow can be rewound";
    }

    /** Those that it waits for again. */
    public List<Rejoined> children() {
        return children;
    }

    /** A role's child that is gone may have compensated, so it does not start again. */
    public boolean restartsChildren() {
        return !ofRole;
    }

    /** How many rows of episodes stay. */
    int keptRows() {
        return keptRows;
    }

    /** The number of the first incoming event that waits in the inbox again. */
    long inboxFrom() {
        return lastActionAt;
    }

    private void readActions() {
        long seenTo = history.head().getFirstEvent();
        lastActionAt = seenTo;
        lastDecisionAt = seenTo;
        lastEffectAt = seenTo;
        Map<Integer, Call> calls = new HashMap<>();
        Set<Call> failed = new HashSet<>();
        long retryTimers = 0;
        for (int number = 0; number < history.episodes().size(); number++) {
            EpisodeRow row = history.episodes().get(number);
            if (row.getStartedMillis() != 0) {
                lastEpisodeFrom = seenTo;
                seenTo = row.getTakenTo();
                List<Event> failures =
                        history.incoming().subMap(lastEpisodeFrom, seenTo).values().stream().filter(RewindPlan::fails).toList();
                failures.forEach(failure -> failed.add(calls.get(Events.stepOf(failure))));
                retryTimers = failures.stream().filter(failure -> !isFinal(failure)).count();
            }
            for (Event event : row.getEventsList().stream().filter(Events::isAction).toList()) {
                callOf(event).ifPresent(call -> calls.put(event.getId(), call));
                // A role sets the timers of its retries before its code goes on.
                boolean retry = !ofRole ? callOf(event).filter(failed::contains).isPresent()
                        : event.hasTimerCreated() ? retryTimers-- > 0 : event.getTaskScheduled().containsTags(ATTEMPT_TAG);
                actions.add(new Taken(event, number, seenTo));
                keptRows = number + 1;
                lastActionAt = seenTo;
                // The retries of an SDK are its code, so they may depend on any failure.
                lastDecisionAt = retry && ofRole ? lastDecisionAt : seenTo;
                lastEffectAt = retry || event.hasTimerCreated() ? lastEffectAt : seenTo;
            }
        }
    }

    /** @param lastWake the number of the last timer or signal after which the code has had an effect */
    private void decide(Taken action, long lastWake) {
        List<Long> numbers = outcomes.getOrDefault(action.event.getId(), List.of());
        boolean overtaken = lastEffectAt > action.seenTo;
        boolean undone = !numbers.isEmpty() && isUndone(numbers.getFirst(), overtaken);
        Optional<Long> kept = numbers.stream()
                .filter(number -> !undone || Events.isSuccess(history.incoming().get(number))).findFirst();
        numbers.stream().filter(number -> !kept.equals(Optional.of(number))).forEach(dropped::add);
        if (kept.isPresent()) {
            return;
        }
        if (action.event.hasTimerCreated()) {
            timers.add(action);
        } else if (action.event.hasChildCreated()) {
            children.add(new Rejoined(action, undone || (!ofRole && !overtaken)));
        } else {
            // A role waits for each step that it has not given up. An SDK does not tell, but a race with a timeout looks so.
            (!undone && (ofRole || lastWake >= action.seenTo) ? givenUp : tasks).add(action);
        }
    }

    /** @param overtaken whether the code has had an effect while the step ran, and so may have gone on without it */
    private boolean isUndone(long number, boolean overtaken) {
        Event outcome = history.incoming().get(number);
        return fails(outcome) && number >= (isFinal(outcome) ? lastDecisionAt : lastActionAt)
                && (!overtaken || hasCausedTheEnd(number, failureOf(outcome)));
    }

    private boolean hasCausedTheEnd(long number, Failure failure) {
        long inboxFrom = history.head().getInboxFrom();
        if (number >= inboxFrom) {
            return false;
        }
        return Stream.iterate(ending, Objects::nonNull, outer -> outer.hasCause() ? outer.getCause() : null)
                .anyMatch(cause -> !failure.getMessage().isEmpty() && cause.getMessage().contains(failure.getMessage()))
                || (number >= lastEpisodeFrom
                        && history.incoming().subMap(lastEpisodeFrom, inboxFrom).values().stream().allMatch(RewindPlan::fails));
    }

    /** A full history has dropped results, and the mark of a limit before an action makes a role end again. */
    private boolean hasLostEvents() {
        boolean byLimit = ending.getType().equals(Events.LIMIT_EXCEEDED);
        return (byLimit && ending.getMessage().startsWith(Transition.HISTORY_LIMIT))
                || (!byLimit && history.head().getOverLimit())
                || history.episodes().subList(0, keptRows).stream().flatMap(row -> row.getEventsList().stream())
                        .anyMatch(Event::hasLimitExceeded);
    }

    /** For a role that has not said it. Compensations are the last steps, and no other step fails after them. */
    private boolean mayHaveCompensated() {
        if (actions.isEmpty()) {
            return false;
        }
        Event last = actions.getLast().event;
        return ending.getMessage().contains(FAILED_COMPENSATIONS) || ending.getType().equals(Events.LIMIT_EXCEEDED)
                || last.getSignalSent().getName().equals(Events.CANCEL_SIGNAL)
                || (last.hasTaskScheduled() && history.incoming().subMap(lastActionAt, history.head().getInboxFrom()).values()
                        .stream().noneMatch(event -> event.hasTaskFailed() && isFinal(event)));
    }

    private static Optional<Call> callOf(Event action) {
        return action.hasTaskScheduled()
                ? Optional.of(new Call(action.getTaskScheduled().getName(), action.getTaskScheduled().getInput().getValue()))
                : Optional.of(action.getChildCreated()).filter(child -> action.hasChildCreated())
                        .map(child -> new Call(child.getName(), child.getInput().getValue()));
    }

    private static boolean fails(Event event) {
        return event.hasTaskFailed() || event.hasChildFailed();
    }

    /** Whether a role makes no further attempt after this failure. */
    private static boolean isFinal(Event failure) {
        return failure.hasChildFailed() || failure.getTaskFailed().getFailure().getPermanent();
    }

    private static Failure failureOf(Event failure) {
        return failure.hasTaskFailed() ? failure.getTaskFailed().getFailure() : failure.getChildFailed().getFailure();
    }
}
