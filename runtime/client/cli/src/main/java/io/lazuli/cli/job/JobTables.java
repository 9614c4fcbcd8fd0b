package io.lazuli.cli.job;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.fabric.JobApi.Job;
import io.lazuli.api.fabric.JobApi.Run;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/** Jobs and their runs, for people. */
final class JobTables {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

    private JobTables() {}

    /** Times are in the zone of their job's schedule, or else in the given one. */
    static String of(JobClient.Listing listing, ZoneId local) {
        Map<RunAddress, ZoneId> zones = new HashMap<>();
        Table jobs = new Table("JOB", "SCHEDULE", "TIME ZONE", "NEXT RUN");
        for (Job job : Reply.values(listing.jobs())) {
            if (job.schedule() != null) {
                ZoneId zone = ZoneId.of(job.timeZone());
                zones.put(RunAddress.of(job), zone);
                jobs.row(RunAddress.of(job), job.schedule(), zone, time(job.nextMillis(), zone)
                        + (job.overdue() ? " (overdue: waits for another run)" : ""));
            } else {
                jobs.row(RunAddress.of(job), "-", "-", job.beforeUpdate() ? "before an update" : "by hand");
            }
        }
        Table runs = new Table("RUN", "STATE", "EXIT", "TRIGGER", "NODE", "STARTED", "TOOK", "NOTE");
        for (Run run : Reply.values(listing.runs())) {
            ZoneId zone = zones.getOrDefault(RunAddress.of(run).withNumber(0), local);
            Long started = run.startedAtMillis();
            runs.row(
                    RunAddress.of(run), run.state(), Objects.toString(run.exitCode(), "-"), run.trigger(),
                    Objects.toString(run.node(), "-"), time(started, zone),
                    started != null && run.hasEnded() ? Age.of(run.endedAtMillis() - started) : "-", note(run, zone));
        }
        return (listing.jobs().isEmpty() ? "" : jobs + "\n\n") + (listing.runs().isEmpty() ? "There are no runs yet." : runs);
    }

    private static String note(Run run, ZoneId zone) {
        StringJoiner note = new StringJoiner("; ");
        int missed = run.missed();
        if (run.attempt() > 1) {
            note.add("attempt " + run.attempt());
        } else if (missed > 0) {
            note.add("catches up on " + (missed == 1 ? "the missed time " : missed + " missed times since ")
                    + time(run.dueMillis(), zone));
        }
        if (run.error() != null) {
            note.add(run.error());
        }
        return note.toString();
    }

    private static String time(Long millis, ZoneId zone) {
        return millis != null ? TIME.format(Instant.ofEpochMilli(millis).atZone(zone)) : "-";
    }
}
