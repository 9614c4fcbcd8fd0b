package io.lazuli.support.workflow;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Checks the ids of workflows, and derives ids that replay. Running workflows rely on the derived ones, so those never change.
 */
final class Ids {

    private static final int MAX_BYTES = 200;
    private static final int SUFFIX_CHARS = 12;

    private Ids() {}

    static UUID derived(String workflowId, String executionId, String purpose) {
        return UUID.nameUUIDFromBytes((workflowId + '\n' + executionId + '\n' + purpose).getBytes(StandardCharsets.UTF_8));
    }

    /** A child of an earlier execution may still run, so the step alone would not do as suffix. */
    static String ofChild(String parentId, String executionId, int step) {
        String prefix = parentId;
        while (bytesOf(prefix) > MAX_BYTES - 1 - SUFFIX_CHARS) {
            prefix = prefix.substring(0, prefix.offsetByCodePoints(prefix.length(), -1));
        }
        String unique = derived(parentId, executionId, "child " + step).toString();
        return prefix + ':' + unique.substring(unique.length() - SUFFIX_CHARS);
    }

    /** @throws IllegalArgumentException if a hub would refuse it */
    static String checked(String id) {
        if (id.isEmpty() || bytesOf(id) > MAX_BYTES) {
            throw new IllegalArgumentException("the id of a workflow has 1 to " + MAX_BYTES + " bytes, not " + bytesOf(id));
        }
        if (id.startsWith("@") || id.codePoints()
                .anyMatch(point -> Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException("the id of a workflow has no control characters and no @ in front, unlike '"
                    + id.replaceAll("\\p{Cc}|\\p{Cs}", "?") + "'");
        }
        return id;
    }

    private static int bytesOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
