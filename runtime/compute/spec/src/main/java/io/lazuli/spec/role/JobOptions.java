package io.lazuli.spec.role;

import java.time.Duration;
import java.time.ZoneId;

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
    public static final int MAX_RETRIES = 100;
    public static final long MIN_TIMEOUT_MILLIS = 1_000;
    public static final long MAX_TIMEOUT_MILLIS = Duration.ofDays(30).toMillis();

    /**
     * The id of the zone with this name, in any case.
     *
     * @throws java.time.DateTimeException if there is none
     */
    public static String zoneId(String name) {
        return ZoneId.getAvailableZoneIds().stream().filter(name::equalsIgnoreCase).findFirst()
                .orElseGet(() -> ZoneId.of(name).getId());
    }
}
