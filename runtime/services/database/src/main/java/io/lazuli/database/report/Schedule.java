package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.CronSchedule;
import io.lazuli.service.blobs.AccountBlobs;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * When and where a report is written, and how far that has come. This is a stored form. Pure.
 *
 * @param values of parameters, by their names
 */
record Schedule(String cron, String timeZone, Folder folder, Map<String, String> values, String setBy, long setMillis, Run run,
        Outcome outcome) {

    /** For one due time. The pause before a further attempt begins at a minute and doubles, so all take about two hours. */
    static final int MAX_ATTEMPTS = 8;
    /** After so long, the node of an attempt counts as lost. */
    static final Duration ATTEMPT_LEASE = Duration.ofMinutes(15);

    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    /** If the clock is set back further, it was wrong before, and the schedule does not wait for it to catch up. */
    private static final Duration MAX_SET_BACK = Duration.ofDays(1);
    /** The last due time is looked for in the shortest of these that has one. The longest has every 29th of February. */
    private static final List<Duration> LOOK_BACK = List.of(Duration.ofDays(1), Duration.ofDays(32), Duration.ofDays(3_000));
    /** In UTC, because a zone repeats an hour each year. */
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** @param project has owned the account when the schedule was set */
    record Folder(String project, String account, String container, String path) {

        AccountBlobs.Container inContainer() {
            return new AccountBlobs.Container(project, account, container);
        }

        @Override
        public String toString() {
            return account + "/" + container + "/" + path;
        }
    }

    /**
     * The work for the newest due time that was taken up.
     *
     * @param underWay whether an attempt has begun and has not ended
     * @param againMillis when the next attempt may begin, or the lease of the present one ends; 0 if nothing is left to do
     */
    record Run(long dueMillis, int attempts, boolean underWay, long againMillis) {}

    /** The names are stored. The words are for readers of the database, who may see neither its data nor the account. */
    enum Fault {
        QUERY("its query has failed"),
        CUT_OFF("its result is beyond a limit"),
        STORAGE("its blobs cannot be written"),
        LOST("a run has not ended"),
        CLASH("an older schedule has the same folder"),
        /** This one is final. */
        ACCOUNT_LEFT("its account was deleted or moved to another project");

        private final String words;

        Fault(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    /**
     * @param writtenMillis when a run has last succeeded; 0 before the first
     * @param fault null unless the last attempt has failed
     * @param detail of the fault; it may hold data, or be empty
     */
    record Outcome(long writtenMillis, String lastBlob, Fault fault, String detail, long failingSinceMillis) {

        static final Outcome NONE = new Outcome(0, "", null, "", 0);

        private static final int MAX_DETAIL_CHARS = 300;

        private Outcome failed(Fault next, String text, long nowMillis) {
            return new Outcome(writtenMillis, lastBlob, next, text.substring(0, Math.min(text.length(), MAX_DETAIL_CHARS)),
                    fault == null ? nowMillis : failingSinceMillis);
        }
    }

    /**
     * It is due at once, so that its folder has a file to link to.
     *
     * @throws ApiException 400 for a wrong expression or zone
     */
    static Schedule of(String cron, String timeZone, Folder folder, Map<String, String> values, String setBy, long nowMillis) {
        try {
            CronSchedule.parse(cron, ZoneId.of(timeZone));
        } catch (DateTimeException e) {
            throw ApiException.invalid("the time zone is not known; write one such as Europe/Berlin or UTC");
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("the schedule " + e.getMessage());
        }
        return new Schedule(cron, timeZone, folder, values, setBy, nowMillis, new Run(nowMillis, 0, false, nowMillis),
                Outcome.NONE);
    }

    boolean hasStopped() {
        return outcome.fault() == Fault.ACCOUNT_LEFT;
    }

    /** The next state if an attempt is to begin or one is lost, and else this one. Of missed times only the last is run. */
    Schedule at(long nowMillis) {
        if (hasStopped()) {
            return this;
        }
        if (run.dueMillis() - nowMillis > MAX_SET_BACK.toMillis()) {
            return attempt(nowMillis, 1, nowMillis);
        }
        if (run.underWay()) {
            return nowMillis < run.againMillis() ? this : failed(Fault.LOST, "", nowMillis);
        }
        return lastDueMillis(nowMillis).map(due -> attempt(due, 1, nowMillis))
                .orElseGet(() -> run.againMillis() == 0 || nowMillis < run.againMillis() ? this
                        : attempt(run.dueMillis(), run.attempts() + 1, nowMillis));
    }

    /** Whether the attempt of the other is still the present one. */
    boolean isAt(Schedule other) {
        return run.underWay() && setMillis == other.setMillis && folder.equals(other.folder) && run.equals(other.run);
    }

    Schedule succeeded(long nowMillis) {
        return with(new Run(run.dueMillis(), run.attempts(), false, 0), new Outcome(nowMillis, datedBlob(), null, "", 0));
    }

    Schedule failed(Fault fault, String detail, long nowMillis) {
        long againMillis = run.attempts() >= MAX_ATTEMPTS || fault == Fault.ACCOUNT_LEFT ? 0
                : nowMillis + (FIRST_PAUSE.toMillis() << Math.max(0, run.attempts() - 1));
        return with(new Run(run.dueMillis(), run.attempts(), false, againMillis), outcome.failed(fault, detail, nowMillis));
    }

    /** For a report that was changed. If it fails, it is tried again at once. */
    Schedule mended(long nowMillis) {
        return outcome.fault() == null || hasStopped() || run.underWay() ? this
                : with(new Run(run.dueMillis(), 0, false, nowMillis), outcome);
    }

    /** For one out of a backup. It is written again at once, because its database may have other rows now. */
    Schedule restored(long nowMillis) {
        return hasStopped() ? this : with(new Run(nowMillis, 0, false, nowMillis), Outcome.NONE);
    }

    /** 0 if it has stopped. */
    long nextMillis() {
        long due = parsed().nextMillis(run.dueMillis());
        return hasStopped() ? 0 : run.underWay() || run.againMillis() == 0 ? due : Math.min(due, run.againMillis());
    }

    /** A schedule that is due several times a day has the time in the name too. */
    String datedBlob() {
        Instant due = Instant.ofEpochMilli(run.dueMillis());
        return folder.path() + "/"
                + (parsed().isAtMostDaily() ? due.atZone(ZoneId.of(timeZone)).toLocalDate() : MINUTE.format(due)) + ".csv";
    }

    String latestBlob() {
        return folder.path() + "/latest.csv";
    }

    private Optional<Long> lastDueMillis(long nowMillis) {
        CronSchedule times = parsed();
        return LOOK_BACK.stream().map(span -> times.nextMillis(Math.max(run.dueMillis(), nowMillis - span.toMillis())))
                .filter(first -> first <= nowMillis).findFirst()
                .map(first -> LongStream.iterate(first, due -> due <= nowMillis, times::nextMillis).max().orElseThrow());
    }

    private Schedule attempt(long dueMillis, int number, long nowMillis) {
        return with(new Run(dueMillis, number, true, nowMillis + ATTEMPT_LEASE.toMillis()), outcome);
    }

    private Schedule with(Run nextRun, Outcome nextOutcome) {
        return new Schedule(cron, timeZone, folder, values, setBy, setMillis, nextRun, nextOutcome);
    }

    private CronSchedule parsed() {
        return CronSchedule.parse(cron, ZoneId.of(timeZone));
    }
}
