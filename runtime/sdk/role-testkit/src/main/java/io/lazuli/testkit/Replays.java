package io.lazuli.testkit;

import io.lazuli.support.json.Json;
import io.lazuli.support.workflow.Action;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.Failure;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.WorkflowCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks code against histories. A difference is an {@link AssertionError}. */
final class Replays {

    /** The types of the failures with which a hub ends a workflow. */
    private static final Set<String> ENDS_BY_HUB = Set.of("LimitExceeded", "InvalidAction");

    /** What {@code lazuli workflow show --json} prints. Missing lists are empty. */
    private record Saved(String id, String name, String version, String executionId, List<Event> history, List<Event> inbox) {}

    private record Event(String type, long timeMillis, Integer step, String name, String payload, SavedFailure failure,
            String workflowId) {}

    private record SavedFailure(String type, String message, boolean permanent) {}

    private final WorkflowCode code;
    private final WorkflowCode withoutHolds;

    /** @param withoutHolds the same code without the key {@code hold-on-exception} */
    Replays(WorkflowCode code, WorkflowCode withoutHolds) {
        this.code = code;
        this.withoutHolds = withoutHolds;
    }

    /** Each recorded episode must lead to the same actions again, with the same values. */
    void fromEveryStep(TestRun run, List<HistoryEvent> past, List<TestRun.Recorded> episodes) {
        for (TestRun.Recorded recorded : episodes) {
            List<HistoryEvent> fresh = recorded.fresh().stream().map(event -> event instanceof HistoryEvent.Started started
                    ? new HistoryEvent.Started(begun(started.version()), started.input()) : event).toList();
            List<Object> before = deedsOf(recorded.decision());
            List<Object> now =
                    deedsOf(replay(new Episode(run.id, run.executionId, past.subList(0, recorded.pastEvents()), fresh, true)));
            for (int i = 0; i < before.size(); i++) {
                if (!before.get(i).equals(now.get(i))) {
                    throw new AssertionError("a replay of the workflow '" + run.id + "' differs from its run, which had "
                            + before.get(i) + ", but the replay has " + now.get(i)
                            + "; take time, random numbers and ids from the Workflow, and keep state in local variables");
                }
            }
        }
    }

    /** The code must not be held, and must end a finished workflow at the same place. */
    void saved(byte[] text, Json json) {
        Saved saved = read(text, json);
        List<HistoryEvent> past = eventsOf(saved, saved.history());
        Optional<Event> end = saved.history().stream().filter(event -> event.type().equals("Ended")).findFirst()
                .filter(event -> !isEndByHub(saved, event))
                .filter(event -> saved.history().stream().noneMatch(other -> other.type().equals("Terminated")));
        if (end.isEmpty()) {
            List<HistoryEvent> fresh = new ArrayList<>(List.of(new HistoryEvent.EpisodeStarted(
                    Stream.concat(saved.history().stream(), saved.inbox().stream()).mapToLong(Event::timeMillis).max()
                    .orElse(0))));
            fresh.addAll(eventsOf(saved, saved.inbox()));
            replay(new Episode(saved.id(), saved.executionId(), past, fresh, true));
            return;
        }
        int last = past.size() - 1;
        while (last > 0 && !(past.get(last) instanceof HistoryEvent.EpisodeStarted)) {
            last--;
        }
        List<HistoryEvent> fresh = past.stream().skip(Math.max(0, last)).filter(event -> !(event instanceof HistoryEvent.Taken))
                .toList();
        Episode ending = new Episode(saved.id(), saved.executionId(), past.subList(0, Math.max(0, last)), fresh, true);
        // The role may not have had its key when the workflow failed.
        List<Action> actions = (end.get().failure() != null && decide(withoutHolds, ending) instanceof Decision.Proceed failed
                ? failed : replay(ending)).actions();
        Object deed = actions.isEmpty() ? "a wait" : deedOf(actions.getLast());
        boolean completed = end.get().failure() == null;
        if (actions.isEmpty() || !(completed ? actions.getLast() instanceof Action.Complete
                : actions.getLast() instanceof Action.Fail || actions.getLast() instanceof Action.Cancel)) {
            throw new AssertionError("the workflow '" + saved.id() + "' has " + (completed ? "completed" : "ended with a failure")
                    + " where the replay has " + deed);
        }
    }

    /** After the mark of a limit the code ends the workflow by an action, which has an id. */
    private static boolean isEndByHub(Saved saved, Event end) {
        boolean byAction = end.step() != null && saved.history().stream().anyMatch(event -> event.type().equals("LimitExceeded"));
        return !byAction && end.failure() != null && ENDS_BY_HUB.contains(String.valueOf(end.failure().type()));
    }

    private Saved read(byte[] text, Json json) {
        String expected = "this is not what 'lazuli workflow show ID --json' prints: ";
        Saved saved;
        try {
            saved = (Saved) json.read(text, Saved.class);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(expected + e.getMessage(), e);
        }
        if (saved == null || saved.id() == null || saved.executionId() == null || saved.history().size()
                + saved.inbox().size() == 0
                || Stream.concat(saved.history().stream(), saved.inbox().stream())
                        .anyMatch(event -> event == null || event.type() == null)) {
            throw new IllegalArgumentException(expected + "it needs id, executionId and history, whose events have a type");
        }
        if (!code.workflowName().equals(saved.name())) {
            throw new IllegalArgumentException(
                    "the history is of the role '" + saved.name() + "', but this one is named '" + code.workflowName() + "'");
        }
        return saved;
    }

    /** What a worker would be shown. */
    private static List<HistoryEvent> eventsOf(Saved saved, List<Event> events) {
        List<HistoryEvent> shown = new ArrayList<>();
        for (Event event : events) {
            String name = Objects.requireNonNullElse(event.name(), "");
            int step = Objects.requireNonNullElse(event.step(), 0);
            switch (event.type()) {
                case "EpisodeStarted" -> shown.add(new HistoryEvent.EpisodeStarted(event.timeMillis()));
                case "Started" -> shown.add(new HistoryEvent.Started(begun(saved.version()), event.payload()));
                case "TaskScheduled" -> shown.add(new HistoryEvent.TaskScheduled(step, name));
                case "TimerCreated" -> shown.add(new HistoryEvent.TimerCreated(step));
                case "ChildCreated" -> shown.add(new HistoryEvent.ChildCreated(step, name, event.workflowId()));
                case "TaskCompleted", "ChildCompleted" -> shown.add(new HistoryEvent.Completed(step, event.payload()));
                case "TaskFailed", "ChildFailed" -> shown.add(new HistoryEvent.Failed(step, failureOf(event)));
                case "TimerFired" -> shown.add(new HistoryEvent.TimerFired(step));
                case "Signal" -> shown.add(new HistoryEvent.Signaled(name, event.payload()));
                case "SignalSent" -> shown.add(new HistoryEvent.SignalSent(step, name));
                case "Rewound" -> shown.add(new HistoryEvent.Rewound());
                case "LimitExceeded" ->
                        shown.add(new HistoryEvent.LimitExceeded(Objects.requireNonNullElse(event.payload(), "")));
                case "Suspended", "Resumed", "Terminated", "Ended" -> { }
                default -> throw new IllegalArgumentException(
                        "this testkit does not know the event '" + event.type() + "'; take that of the cloud's version");
            }
        }
        return shown;
    }

    private static Failure failureOf(Event event) {
        SavedFailure failure = Objects.requireNonNullElse(event.failure(), new SavedFailure("", "", true));
        return new Failure(Objects.requireNonNullElse(failure.type(), ""), Objects.requireNonNullElse(failure.message(), ""), "",
                failure.permanent());
    }

    /** Newer code would give its own version to a workflow that has none and no past. */
    private static String begun(String version) {
        return version == null || version.isEmpty() ? "1" : version;
    }

    private Decision.Proceed replay(Episode episode) {
        return switch (decide(code, episode)) {
            case Decision.Proceed proceed -> proceed;
            case Decision.Hold hold ->
                    throw new AssertionError("the workflow '" + episode.workflowId() + "' would be held: " + hold.reason());
        };
    }

    private static Decision decide(WorkflowCode decider, Episode episode) {
        try {
            return decider.replay(episode);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted during a replay", e);
        }
    }

    /** The last one differs from all actions, so that two lists of different lengths differ within the shorter. */
    private static List<Object> deedsOf(Decision.Proceed decision) {
        return Stream.concat(decision.actions().stream().map(Replays::deedOf),
                Stream.of("no more actions, and the custom status " + decision.customStatus())).toList();
    }

    /** Without the stack trace of a failure, and without the version of the code. */
    private static Object deedOf(Action action) {
        return switch (action) {
            case Action.Fail fail -> "the failure " + fail.failure().summary();
            case Action.Cancel cancel -> "the cancellation " + cancel.failure().message();
            case Action.ContinueAsNew next -> "a continuation with " + next.input() + " and the signals " + next.carriedOver();
            default -> action;
        };
    }
}
