package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Compensation;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides from the history of a failed workflow what a rewind undoes. Pure.
 *
 * <p>Every action stays, and so does every success. The episodes behind the last action are undone, so their events wait in the
 * inbox again. A failure is dropped only if the code has not acted on it. Then its step is open again.
 */
public final class RewindPlan {

    /** It is in the message of a role's workflow that has ended so. */
    private static final String FAILED_COMPENSATIONS = "; compensations that have failed: ";
    /** The types by which roles and SDKs pass on the failure of one step or of several. */
    private static final Pattern FAILURE_OF_STEPS = Pattern.compile("Failed|Aggregate");

    /**
     * An action of the history.
     *
     * @param row that has it
     * @param seenTo the code had seen the incoming events below this number
     */
    public record Taken(Event event, int row, long seenTo) {}

    /** @param rewinds false if the code may have gone on without it, so that it stays as it is */
    public record Rejoined(Taken created, boolean rewinds) {}

    final HistoryRows history;
    /** The numbers of the incoming events that are deleted. */
    final Set<Long> dropped = new HashSet<>();
    final List<Taken> tasks = new ArrayList<>();
    final List<Taken> timers = new ArrayList<>();
    /** Timers that have fired while a step ran that runs again now. They take their whole time once more. */
    final List<Taken> timeouts = new ArrayList<>();
    /** Activities that never got an outcome, and that the code may have given up. They fail instead of running. */
    final List<Taken> givenUp = new ArrayList<>();
    /** Calls of entities that have failed, and are sent again. */
    final List<Taken> repeatedCalls = new ArrayList<>();
    /** Calls that their entities have yet to answer. */
    final List<Taken> awaitedCalls = new ArrayList<>();

    private final List<Rejoined> children = new ArrayList<>();
    private final PastActions actions;
    /** The numbers of the outcomes of each step. Only those that came after the end can repeat one. */
    private final Map<Integer, List<Long>> outcomes = new HashMap<>();
    private final Failure ending;
    private final boolean ofRole;
    /** By the message of a failure, the names of the calls that have failed so. */
    private final Map<String, Set<String>> failedNames = new HashMap<>();

    /** @param inDeployment whether the hub is that of a deployment, and so may have workflows of roles */
    public RewindPlan(HistoryRows history, boolean inDeployment) {
        this.history = history;
        this.ending = history.end().map(end -> end.getEnded().getFailure()).orElse(Failure.getDefaultInstance());
        Head head = history.head();
        // Before format level 21 only the names of its steps tell the workflow of a role.
        this.ofRole = head.getOfRole() || (inDeployment && head.getFirstExecution() == 0 && history.episodes().stream()
                .flatMap(row -> row.getEventsList().stream())
                .anyMatch(event -> event.getTaskScheduled().getName().startsWith(head.getName() + ".")));
        this.actions = new PastActions(history, ofRole);
        history.incoming().forEach((number, event) -> {
            outcomes.computeIfAbsent(Events.stepOf(event), first -> new ArrayList<>()).add(number);
            if (PastActions.fails(event) && actions.all.get(Events.stepOf(event)) instanceof Taken call) {
                failedNames.computeIfAbsent(messageOf(event), first -> new HashSet<>()).add(PastActions.nameOf(call.event));
            }
        });
        actions.all.values().stream().filter(action -> !Events.isOneWay(action.event) && !action.event.hasLockRequested())
                .forEach(this::decide);
        long lastRepeated = repeated().mapToLong(this::firstOutcomeOf).max().orElse(Long.MIN_VALUE);
        history.incoming().tailMap(actions.lastActionAt).forEach((number, event) -> {
            if (event.hasTimerFired() && number < lastRepeated && actions.all.get(Events.stepOf(event)) instanceof Taken timer
                    && dropped.add(number)) {
                timeouts.add(timer);
            }
        });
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
        if (actions.endedUnderLock) {
            return Optional.of("has failed within a critical section, whose locks have ended; restart it");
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

    /** The actions that run again. */
    Stream<Taken> repeated() {
        return Stream.concat(Stream.concat(tasks.stream(), repeatedCalls.stream()),
                children.stream().filter(Rejoined::rewinds).map(Rejoined::created));
    }

    /** How many rows of episodes stay. */
    int keptRows() {
        return actions.rows;
    }

    /** The number of the first incoming event that waits in the inbox again. */
    long inboxFrom() {
        return actions.lastActionAt;
    }

    /** Its number, or {@link Long#MAX_VALUE} if there is none. */
    private long firstOutcomeOf(Taken action) {
        return outcomes.getOrDefault(action.event.getId(), List.of(Long.MAX_VALUE)).getFirst();
    }

    private void decide(Taken action) {
        List<Long> numbers = outcomes.getOrDefault(action.event.getId(), List.of());
        boolean overtaken = actions.isOvertaken(action, firstOutcomeOf(action));
        boolean undone = !numbers.isEmpty() && isUndone(numbers.getFirst(), overtaken)
                && !actions.underLock.contains(action.event.getId());
        Optional<Long> kept = numbers.stream()
                .filter(number -> !undone || Events.isSuccess(history.incoming().get(number))).findFirst();
        numbers.stream().filter(number -> !kept.equals(Optional.of(number))).forEach(dropped::add);
        if (kept.isPresent()) {
            return;
        }
        if (action.event.hasTimerCreated()) {
            timers.add(action);
        } else if (action.event.hasEntityCalled()) {
            (undone ? repeatedCalls : awaitedCalls).add(action);
        } else if (action.event.hasChildCreated()) {
            children.add(new Rejoined(action, undone || (!ofRole && !overtaken)));
        } else {
            // Before it fails, a role waits for each step that it has not given up.
            (!undone && (ofRole || overtaken) ? givenUp : tasks).add(action);
        }
    }

    /** The failure of a step that was overtaken counts only if the workflow has ended with it. */
    private boolean isUndone(long number, boolean overtaken) {
        Event outcome = history.incoming().get(number);
        return PastActions.fails(outcome) && number >= actions.lastDecisionAt && !actions.retried.contains(number)
                && !outcome.getTaskFailed().getFailure().getType().equals(Rewinding.NOT_REPEATED)
                && (!overtaken || (number < history.head().getInboxFrom() && hasCausedTheEnd(messageOf(outcome))));
    }

    /** A worker repeats the message, alone or in a list. JavaScript does not name the step, so no other may have that message. */
    private boolean hasCausedTheEnd(String message) {
        return !message.isEmpty() && failedNames.get(message).size() == 1
                && Stream.iterate(ending, Objects::nonNull, outer -> outer.hasCause() ? outer.getCause() : null)
                        .filter(cause -> FAILURE_OF_STEPS.matcher(cause.getType()).find())
                        .map(cause -> ": " + cause.getMessage() + "; ")
                        .anyMatch(text -> text.contains(": " + message + "; ") || text.contains("; " + message + "; "));
    }

    /** A full history has dropped results, and the mark of a limit before an action makes a role end again. */
    private boolean hasLostEvents() {
        boolean byLimit = ending.getType().equals(Events.LIMIT_EXCEEDED);
        return (byLimit && ending.getMessage().startsWith(Transition.HISTORY_LIMIT))
                || (!byLimit && history.head().getOverLimit())
                || history.episodes().subList(0, actions.rows).stream().flatMap(row -> row.getEventsList().stream())
                        .anyMatch(Event::hasLimitExceeded);
    }

    /** For a role that has not said it. Compensations are the last steps, and no other step fails after them. */
    private boolean mayHaveCompensated() {
        if (actions.all.isEmpty()) {
            return false;
        }
        Event last = actions.all.lastEntry().getValue().event;
        return ending.getMessage().contains(FAILED_COMPENSATIONS) || ending.getType().equals(Events.LIMIT_EXCEEDED)
                || last.getSignalSent().getName().equals(Events.CANCEL_SIGNAL)
                || (last.hasTaskScheduled() && history.incoming().subMap(actions.lastActionAt, history.head().getInboxFrom())
                        .values().stream().noneMatch(event -> event.hasTaskFailed() && PastActions.isFinal(event)));
    }

    private static String messageOf(Event failure) {
        return failure.hasEntityFailed() ? failure.getEntityFailed().getFailure().getMessage()
                : (failure.hasTaskFailed() ? failure.getTaskFailed() : failure.getChildFailed()).getFailure().getMessage();
    }
}
