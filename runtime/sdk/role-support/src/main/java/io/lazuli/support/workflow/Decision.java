package io.lazuli.support.workflow;

import java.util.List;

/** What a worker answers to an {@link Episode}. */
public sealed interface Decision {

    /**
     * The hub records the episode.
     *
     * @param actions in the order of their ids; may be empty
     * @param customStatus JSON; null if there is none
     */
    record Proceed(List<Action> actions, String customStatus) implements Decision {}

    /** This code cannot continue the workflow, and nothing is recorded. The reason is for people, and names the step. */
    record Hold(String reason) implements Decision {}
}
