package io.lazuli.spec.role;

/**
 * What {@code service.conf} says about the runs of a job.
 *
 * @param schedule a {@link CronSchedule}; empty if the job has none
 * @param timeZone the id of the schedule's zone
 * @param retries how often a failed or lost run is repeated
 * @param overlap whether a run may start while another one goes on
 * @param timeoutMillis how long the code of one run may take; 0 for no limit
 */
public record JobOptions(String schedule, String timeZone, int retries, boolean overlap, long timeoutMillis) {

    /** Also of roles that are no jobs. */
    public static final JobOptions DEFAULT = new JobOptions("", "UTC", 0, false, 0);
}
