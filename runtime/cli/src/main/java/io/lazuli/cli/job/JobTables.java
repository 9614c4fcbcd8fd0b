package io.lazuli.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.deployment.PsCommand;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Jobs and their runs, for people. */
final class JobTables {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

    private JobTables() {}

    /** Times are in the zone of their job's schedule, or else in the given one. */
    static String of(JobClient.Listing listing, ZoneId local) {
        Map<RunAddress, ZoneId> zones = new HashMap<>();
        Table jobs = new Table("JOB", "SCHEDULE", "TIME ZONE", "NEXT RUN");
        for (JsonNode job : listing.jobs()) {
            if (job.hasNonNull("schedule")) {
                ZoneId zone = ZoneId.of(job.path("timeZone").asText());
                zones.put(RunAddress.of(job), zone);
                jobs.row(RunAddress.of(job), job.path("schedule").asText(), zone, time(job.path("nextMillis"), zone)
                        + (job.path("overdue").asBoolean() ? " (overdue: waits for another run)" : ""));
            } else {
                jobs.row(RunAddress.of(job), "-", "-", job.path("beforeUpdate").asBoolean() ? "before an update" : "by hand");
            }
        }
        Table runs = new Table("RUN", "STATE", "EXIT", "TRIGGER", "NODE", "STARTED", "TOOK", "NOTE");
        for (JsonNode run : listing.runs()) {
            ZoneId zone = zones.getOrDefault(RunAddress.of(run).withNumber(0), local);
            JsonNode started = run.path("startedAtMillis");
            boolean timed = started.isNumber() && JobClient.hasEnded(run);
            runs.row(
                    RunAddress.of(run), run.path("state").asText(), run.path("exitCode").asText("-"),
                    run.path("trigger").asText(), run.path("node").asText("-"), time(started, zone),
                    timed ? PsCommand.age(run.path("endedAtMillis").asLong() - started.asLong()) : "-", note(run, zone));
        }
        return (listing.jobs().isEmpty() ? "" : jobs + "\n\n") + (listing.runs().isEmpty() ? "There are no runs yet." : runs);
    }

    private static String note(JsonNode run, ZoneId zone) {
        StringJoiner note = new StringJoiner("; ");
        int missed = run.path("missed").asInt();
        if (run.path("attempt").asInt() > 1) {
            note.add("attempt " + run.path("attempt").asInt());
        } else if (missed > 0) {
            note.add("catches up on " + (missed == 1 ? "the missed time " : missed + " missed times since ")
                    + time(run.path("dueMillis"), zone));
        }
        if (run.hasNonNull("error")) {
            note.add(run.path("error").asText());
        }
        return note.toString();
    }

    private static String time(JsonNode millis, ZoneId zone) {
        return millis.isNumber() ? TIME.format(Instant.ofEpochMilli(millis.asLong()).atZone(zone)) : "-";
    }
}
