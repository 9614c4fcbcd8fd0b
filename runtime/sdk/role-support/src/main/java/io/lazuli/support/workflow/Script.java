package io.lazuli.support.workflow;

import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * A history, read one episode at a time. In a recorded episode the code has to take the recorded actions. In the last one, which
 * is fresh, its actions are collected.
 *
 * <p>A rewind has cut the history behind its last action. The code may go on there, and what it does belongs to the next episode.
 */
final class Script {

    /** The code differs from the history. The message says how. */
    static final class Mismatch extends Exception {

        Mismatch(String message) {
            super(message, null, false, false);
        }
    }

    private final Steps steps;
    private final boolean showsSentSignals;
    /** The episodes behind the present one. */
    private final Deque<EpisodeEvents> ahead;
    private final NavigableSet<Integer> recordedSteps = new TreeSet<>();
    private final List<Action> actions = new ArrayList<>();
    private EpisodeEvents present = new EpisodeEvents();
    private int sentSignals;
    private int nextStep;
    private long nowMillis;

    Script(Episode episode, Steps steps) {
        this.steps = steps;
        this.showsSentSignals = episode.showsSentSignals();
        this.ahead = EpisodeEvents.of(episode, 0);
        ahead.forEach(episodeEvents -> recordedSteps.addAll(episodeEvents.recorded.keySet()));
    }

    boolean isFresh() {
        return ahead.isEmpty();
    }

    /** Whether this episode has actions that the code has not taken yet. */
    boolean expectsActions() {
        return !present.recorded.isEmpty();
    }

    /** Whether the code has come to the place at which a rewind has cut the history. */
    boolean isAtRewind() {
        return !expectsActions() && !isFresh() && ahead.getFirst().followsRewind;
    }

    /** Behind a rewind it is the time of that, so that new timers are not over at once. */
    long nowMillis() {
        return isAtRewind() ? Math.max(nowMillis, ahead.getFirst().timeMillis) : nowMillis;
    }

    /** The events before this episode, those that have come in for it, and the signals that the code has sent so far. */
    int events() {
        return present.events + sentSignals;
    }

    int nextStep() {
        return nextStep;
    }

    List<Action> actions() {
        return List.copyOf(actions);
    }

    /** The hub has recorded the fresh episode with its actions, and this one follows. */
    void append(Episode following) {
        int recorded = (int) actions.stream().filter(action -> !(action instanceof Action.SendSignal)).count();
        ahead.addAll(EpisodeEvents.of(following, present.events + recorded));
        actions.clear();
        recordedSteps.clear();
    }

    /**
     * Leaves a recorded episode, or begins the first.
     *
     * @param awaited what the code waits for, for the message
     * @return what has come in for the next episode
     */
    List<HistoryEvent> next(Object awaited) throws Mismatch {
        if (expectsActions()) {
            throw mismatch(present, "waits for " + awaited);
        }
        present = ahead.remove();
        nowMillis = Math.max(nowMillis, present.timeMillis);
        return present.incoming;
    }

    /** Gives the action its id, and returns that. */
    int take(IntFunction<Action> maker) throws Mismatch {
        Action action = maker.apply(nextStep);
        EpisodeEvents episodeEvents = present;
        for (Iterator<EpisodeEvents> later = ahead.iterator(); !episodeEvents.recorded.containsKey(nextStep)
                && later.hasNext();) {
            EpisodeEvents following = later.next();
            if (!following.followsRewind) {
                break;
            }
            episodeEvents = following;
        }
        HistoryEvent.Taken expected = episodeEvents.recorded.get(nextStep);
        if (isFresh() || episodeEvents == ahead.getLast()) {
            actions.add(action);
        } else if (expected == null ? !isUnrecordedSignal(action) : !eventOf(action).equals(Optional.of(expected))) {
            throw mismatch(episodeEvents, describe(action));
        }
        episodeEvents.recorded.remove(nextStep);
        sentSignals += action instanceof Action.SendSignal ? 1 : 0;
        return nextStep++;
    }

    /** Earlier versions let new code send a signal in a recorded episode. That has left a gap among the ids. */
    private boolean isUnrecordedSignal(Action action) {
        return action instanceof Action.SendSignal
                && (!showsSentSignals || (!recordedSteps.contains(nextStep) && recordedSteps.higher(nextStep) != null));
    }

    /** Empty for an end. */
    private static Optional<HistoryEvent.Taken> eventOf(Action action) {
        return Optional.ofNullable(switch (action) {
            case Action.ScheduleTask task -> new HistoryEvent.TaskScheduled(task.step(), task.name());
            case Action.CreateTimer timer -> new HistoryEvent.TimerCreated(timer.step());
            case Action.StartChild child -> new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId());
            case Action.SendSignal signal -> new HistoryEvent.SignalSent(signal.step(), signal.name());
            default -> null;
        });
    }

    private Mismatch mismatch(EpisodeEvents episodeEvents, String deed) {
        HistoryEvent.Taken event = episodeEvents.recorded.values().stream().findFirst().orElse(null);
        String had = event == null ? "a wait" : event.step() == nextStep ? describe(event)
                : "a sent signal and then " + describe(event);
        return new Mismatch("as action " + nextStep + " the history has " + had + ", but the code " + deed);
    }

    private String describe(HistoryEvent.Taken event) {
        return switch (event) {
            case HistoryEvent.TaskScheduled task -> "the step '" + steps.nameIn(task.name()) + "'";
            case HistoryEvent.TimerCreated timer -> "a timer";
            case HistoryEvent.SignalSent signal -> "the sent signal '" + signal.name() + "'";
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
