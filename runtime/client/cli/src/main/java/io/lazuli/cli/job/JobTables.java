package io.lazuli.cli.job;

import io.lazuli.api.fabric.JobApi.Job;
import io.lazuli.api.fabric.JobApi.Run;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.config.ShellQuoting;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Jobs and their runs, for people. */
final class JobTables {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

    private JobTables() {}

    /** Times are in the zone of their job's schedule, or else in the given one. */
    static String of(JobClient.Listing listing, ZoneId local) {
        Map<RunAddress, ZoneId> zones = new HashMap<>();
        List<String> header = new ArrayList<>(List.of("JOB", "SCHEDULE", "TIME ZONE", "NEXT RUN"));
        if (Reply.values(listing.jobs()).stream().anyMatch(job -> job.added() != null)) {
            header.addAll(List.of("ROLE", "COMMAND"));
        }
        Table jobs = new Table(header.toArray(String[]::new));
        for (Job job : Reply.values(listing.jobs())) {
            boolean scheduled = job.schedule() != null;
            if (scheduled) {
                zones.put(RunAddress.of(job), ZoneId.of(job.timeZone()));
            }
            jobs.row(Stream.of(RunAddress.of(job), scheduled ? job.schedule() : "-", scheduled ? job.timeZone() : "-",
                    nextRun(job), job.added() == null ? "-" : job.added().role(),
                    job.added() == null ? "(of the package)" : command(job)).limit(header.size()).toArray());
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

    /** What {@code jobs add} says. */
    static String ofAdded(Job job) {
        RunAddress address = RunAddress.of(job);
        return "Added " + address + ", with the code, settings and volumes of role " + job.added().role() + ".\n"
                + (job.schedule() == null ? "It has no schedule. "
                        : job.nextMillis() == null ? "Its schedule begins when " + job.deployment() + " runs. "
                        : "Its next run is at " + nextRun(job) + ". ")
                + "'lazuli run " + address + "' runs it now.";
    }

    private static String nextRun(Job job) {
        if (job.added() != null && job.added().suspension() != null) {
            return "suspended: " + job.added().suspension();
        }
        if (job.schedule() == null) {
            return job.beforeUpdate() ? "before an update" : "by hand";
        }
        return time(job.nextMillis(), ZoneId.of(job.timeZone())) + (job.overdue() ? " (overdue: waits for another run)" : "");
    }

    private static String command(Job job) {
        return job.added().command().stream().map(ShellQuoting::quoteIfNeeded).collect(Collectors.joining(" "));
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
