package io.lazuli.support.workflow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A history, read one episode at a time. In a recorded episode the code has to take the recorded actions. In the last one, which
 * is fresh, its actions are collected.
 */
final class Script {

    /** The code differs from the history. The message says how. */
    static final class Mismatch extends Exception {

        Mismatch(String message) {
            super(message, null, false, false);
        }
    }

    private final Episode episode;
    private final Steps steps;
    /** The actions of this episode that the code has not taken yet. */
    private final Deque<HistoryEvent.Taken> recorded = new ArrayDeque<>();
    private final List<Action> actions = new ArrayList<>();
    private int position;
    private int events;
    private int sentSignals;
    private int nextStep;
    private boolean fresh;
    private long nowMillis;

    Script(Episode episode, Steps steps) {
        this.episode = episode;
        this.steps = steps;
    }

    boolean isFresh() {
        return fresh;
    }

    long nowMillis() {
        return nowMillis;
    }

    /** The events before this episode, those that have come in for it, and the sent signals, which a hub does not show. */
    int events() {
        return events + sentSignals;
    }

    int nextStep() {
        return nextStep;
    }

    List<Action> actions() {
        return List.copyOf(actions);
    }

    /**
     * Leaves a recorded episode, or begins the first.
     *
     * @param awaited what the code waits for, for the message
     * @return what has come in for the next episode
     */
    List<HistoryEvent> next(Object awaited) throws Mismatch {
        if (!recorded.isEmpty()) {
            throw mismatch("waits for " + awaited);
        }
        List<HistoryEvent> past = episode.past();
        fresh = position == past.size();
        int from = position;
        if (!fresh) {
            do {
                position++;
            } while (position < past.size() && !(past.get(position) instanceof HistoryEvent.EpisodeStarted));
        }
        List<HistoryEvent> incoming = new ArrayList<>();
        for (HistoryEvent event : fresh ? episode.fresh() : past.subList(from, position)) {
            switch (event) {
                case HistoryEvent.EpisodeStarted started -> nowMillis = Math.max(nowMillis, started.timeMillis());
                case HistoryEvent.Taken taken -> recorded.add(taken);
                default -> incoming.add(event);
            }
        }
        events = from + 1 + incoming.size();
        return incoming;
    }

    /** Gives the action its id, and returns that. */
    int take(IntFunction<Action> maker) throws Mismatch {
        Action action = maker.apply(nextStep);
        Optional<HistoryEvent.Taken> expected = Optional.ofNullable(recorded.peek()).filter(event -> event.step() == nextStep);
        if (fresh) {
            actions.add(action);
        } else if (!expected.equals(eventOf(action)) || expected.isEmpty() && !(action instanceof Action.SendSignal)) {
            throw mismatch(describe(action));
        } else if (expected.isPresent()) {
            recorded.remove();
        }
        sentSignals += action instanceof Action.SendSignal ? 1 : 0;
        return nextStep++;
    }

    /** Empty for an end, and for a sent signal, which a hub does not show. */
    private static Optional<HistoryEvent.Taken> eventOf(Action action) {
        return Optional.ofNullable(switch (action) {
            case Action.ScheduleTask task -> new HistoryEvent.TaskScheduled(task.step(), task.name());
            case Action.CreateTimer timer -> new HistoryEvent.TimerCreated(timer.step());
            case Action.StartChild child -> new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId());
            default -> null;
        });
    }

    private Mismatch mismatch(String deed) {
        HistoryEvent.Taken event = recorded.peek();
        String had = event == null ? "a wait" : event.step() == nextStep ? describe(event)
                : "a sent signal and then " + describe(event);
        return new Mismatch("as action " + nextStep + " the history has " + had + ", but the code " + deed);
    }

    private String describe(HistoryEvent.Taken event) {
        return switch (event) {
            case HistoryEvent.TaskScheduled task -> "the step '" + steps.nameIn(task.name()) + "'";
            case HistoryEvent.TimerCreated timer -> "a timer";
            case HistoryEvent.ChildCreated child -> "the child '" + child.workflowId() + "' of the role " + child.name();
        };
    }

    private String describe(Action action) {
        return switch (action) {
            case Action.SendSignal signal -> "sends the signal '" + signal.name() + "'";
            case Action.Complete complete -> "returns";
            case Action.Fail fail -> "fails";
            case Action.Cancel cancel -> "ends as canceled";
            case Action.ContinueAsNew next -> "continues as new";
            default -> "starts " + describe(eventOf(action).orElseThrow());
        };
    }
}
