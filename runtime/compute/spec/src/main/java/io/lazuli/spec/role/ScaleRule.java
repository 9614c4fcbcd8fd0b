package io.lazuli.spec.role;

/**
 * How the count of a role follows its work. A target of 0 means that the rule does not name that metric.
 *
 * @param max at least 1; 0 if the role has no rule
 * @param queue whose messages count; empty for the role's own
 * @param requestsPerInstance requests under way
 * @param workPerInstance open episodes and steps of workflows
 * @param cpuPercent of the role's {@link Resources#cpuMillicores}, or else of one core
 * @param timetable as {@link ScaleSchedule} reads it; empty if there is none
 * @param shrinkAfterMillis how long fewer instances must have been enough before the count falls
 */
public record ScaleRule(
        int min, int max, int messagesPerInstance, String queue, int requestsPerInstance, int workPerInstance, int cpuPercent,
        String timetable, String timeZone, long shrinkAfterMillis) {

    public static final long DEFAULT_SHRINK_AFTER_MILLIS = 300_000;

    public static final ScaleRule NONE = new ScaleRule(0, 0, 0, "", 0, 0, 0, "", "UTC", DEFAULT_SHRINK_AFTER_MILLIS);

    public boolean isSet() {
        return max > 0;
    }

    /** The nearest count from {@code min} to {@code max}. */
    public int clamp(long count) {
        return Math.clamp(count, min, max);
    }
}
