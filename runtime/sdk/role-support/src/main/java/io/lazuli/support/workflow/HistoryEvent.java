package io.lazuli.support.workflow;

/**
 * An event that a hub shows to workers. {@code step} is the id of the action that the event is or answers. Payloads are JSON, and
 * null if they are absent.
 */
public sealed interface HistoryEvent {

    /** The event of an action. */
    sealed interface Taken extends HistoryEvent {
        int step();
    }

    /** The first event of each episode. What has come in follows, and then the events of the episode's actions. */
    record EpisodeStarted(long timeMillis) implements HistoryEvent {}

    /** @param version empty if the workflow has none */
    record Started(String version, String input) implements HistoryEvent {}

    /** @param name {@code ROLE.STEP} */
    record TaskScheduled(int step, String name) implements Taken {}

    record TimerCreated(int step) implements Taken {}

    record ChildCreated(int step, String name, String workflowId) implements Taken {}

    record SignalSent(int step, String name) implements Taken {}

    /** It stands between two episodes, and is for the later one. */
    sealed interface Mark extends HistoryEvent {}

    /** The episode before has ended in a failure that is undone, so the code may go on there with further actions. */
    record Rewound() implements Mark {}

    /** The workflow has to compensate and fail. */
    record LimitExceeded(String message) implements Mark {}

    /** Of a task or a child. */
    record Completed(int step, String result) implements HistoryEvent {}

    /** Of a task or a child. */
    record Failed(int step, Failure failure) implements HistoryEvent {}

    record TimerFired(int step) implements HistoryEvent {}

    record Signaled(String name, String payload) implements HistoryEvent {

        /** The name of a cancellation. Its payload is the reason as a JSON string, or absent. */
        public static final String CANCEL = "$cancel";
    }
}
