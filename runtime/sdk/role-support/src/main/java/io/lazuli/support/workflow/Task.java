package io.lazuli.support.workflow;

import java.util.Map;

/**
 * One attempt of a step, as a hub hands it out.
 *
 * @param step the id of its {@link Action.ScheduleTask}, which also has the last three components
 */
public record Task(String workflowId, String executionId, int step, String name, String input, Map<String, String> tags) {

    private static final String ATTEMPT = "attempt";
    private static final String FIRST_STEP = "firstStep";

    /** A first attempt has none. */
    static Map<String, String> tagsOf(int attempt, int firstStep) {
        return attempt == 1 ? Map.of() : Map.of(ATTEMPT, Integer.toString(attempt), FIRST_STEP, Integer.toString(firstStep));
    }

    /** From 1 on. */
    public int attempt() {
        String attempt = tags.getOrDefault(ATTEMPT, "");
        return attempt.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(attempt) : 1;
    }

    String idempotencyKey() {
        return Ids.derived(workflowId, executionId, "step " + tags.getOrDefault(FIRST_STEP, Integer.toString(step))).toString();
    }
}
