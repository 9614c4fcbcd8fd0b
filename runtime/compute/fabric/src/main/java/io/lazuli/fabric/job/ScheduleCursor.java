package io.lazuli.fabric.job;

import io.lazuli.kernel.CronSchedule;
import io.lazuli.spec.role.JobOptions;
import java.time.ZoneId;
import java.util.stream.LongStream;

/**
 * How far a job's schedule has been worked off.
 *
 * @param coveredMillis no time up to this one needs a run any more
 */
public record ScheduleCursor(String schedule, String timeZone, long coveredMillis) {

    /** A time counts as missed if it has had no run for so long. */
    static final long LATE_MILLIS = 60_000;
    /** Counting ends here. */
    static final int MAX_MISSED = 10_000;
    /** If the clock is set back further, it was wrong before, and the schedule does not wait for it to catch up. */
    private static final long MAX_SET_BACK_MILLIS = 86_400_000;

    static ScheduleCursor at(JobOptions job, long millis) {
        return new ScheduleCursor(job.schedule(), job.timeZone(), millis);
    }

    boolean isValidFor(JobOptions job, long nowMillis) {
        return equals(at(job, coveredMillis)) && coveredMillis - nowMillis <= MAX_SET_BACK_MILLIS;
    }

    long nextMillis() {
        return cron().nextMillis(coveredMillis);
    }

    int missed(long nowMillis) {
        CronSchedule cron = cron();
        return (int) LongStream.iterate(nextMillis(), due -> due <= nowMillis - LATE_MILLIS, cron::nextMillis)
                .limit(MAX_MISSED).count();
    }

    private CronSchedule cron() {
        return CronSchedule.parse(schedule, ZoneId.of(timeZone));
    }
}
