package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.Trigger;
import io.lazuli.fabric.job.JobCoordinatorState;
import io.lazuli.fabric.job.JobEvent;
import io.lazuli.fabric.job.JobRun;
import io.lazuli.fabric.job.ScheduleCursor;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The stored form of jobs; the rules of {@link DurableFormat} are its rules. */
final class JobFormat {

    static final String PREFIX = "job";
    static final String SNAPSHOT = "jobs/1";

    private JobFormat() {}

    static String manifest(JobEvent event) {
        return switch (event) {
            case JobEvent.Claimed e -> "jobs-claimed/1";
            case JobEvent.RunSaved e -> "job-run-saved/1";
            case JobEvent.RunForgotten e -> "job-run-forgotten/1";
            case JobEvent.CursorsMoved e -> "job-cursors-moved/1";
            case JobEvent.Cleared e -> "jobs-cleared/1";
        };
    }

    static void write(ObjectNode json, JobEvent event) {
        switch (event) {
            case JobEvent.Claimed e -> json.put("epoch", e.epoch());
            case JobEvent.RunSaved e -> writeRun(json, e.run());
            case JobEvent.RunForgotten e -> json.put("number", e.number());
            case JobEvent.CursorsMoved e -> writeCursors(json, e.cursors());
            case JobEvent.Cleared e -> { }
        }
    }

    static void write(ObjectNode json, JobCoordinatorState state) {
        json.put("revision", state.revision()).put("epoch", state.epoch()).put("lastNumber", state.lastNumber());
        ArrayNode runs = json.putArray("runs");
        state.runs().forEach(run -> writeRun(runs.addObject(), run));
        writeCursors(json, state.cursors());
    }

    static DurableRecord read(String manifest, ObjectNode json) {
        return switch (manifest) {
            case "jobs-claimed/1" -> new JobEvent.Claimed(number(json, "epoch"));
            case "job-run-saved/1" -> new JobEvent.RunSaved(run(json));
            case "job-run-forgotten/1" -> new JobEvent.RunForgotten((int) number(json, "number"));
            case "job-cursors-moved/1" -> new JobEvent.CursorsMoved(cursors(json));
            case "jobs-cleared/1" -> new JobEvent.Cleared();
            case SNAPSHOT -> new JobCoordinatorState(
                    number(json, "revision"), number(json, "epoch"), (int) number(json, "lastNumber"),
                    list(field(json, "runs"), JobFormat::run), cursors(json));
            default -> throw DurableFormat.unknown(manifest);
        };
    }

    private static void writeRun(ObjectNode json, JobRun run) {
        RunCause cause = run.cause();
        json.put("number", run.number()).put("packageDigest", run.packageDigest()).put("attempt", run.attempt())
                .put("trigger", cause.trigger().name()).put("requestId", cause.requestId()).put("version", cause.version())
                .put("dueMillis", cause.dueMillis()).put("missed", cause.missed())
                .put("state", run.result().state().name()).put("exitCode", run.result().exitCode())
                .put("error", run.result().error()).put("log", run.log().text()).put("logEndOffset", run.log().endOffset())
                .put("changedAtMillis", run.changedAtMillis());
        cause.arguments().forEach(json.putArray("arguments")::add);
        json.set("roles", RoleFormat.write(List.of(run.role())));
        run.start().ifPresent(start -> json.putObject("start").put("id", start.id()).put("node", start.node().value())
                .put("runnerId", start.runnerId()).put("atMillis", start.atMillis()));
    }

    private static JobRun run(JsonNode json) {
        RunCause cause = new RunCause(
                Trigger.valueOf(text(json, "trigger")), text(json, "requestId"), list(field(json, "arguments"), JsonNode::asText),
                (int) number(json, "version"), number(json, "dueMillis"), (int) number(json, "missed"));
        Optional<JobRun.Start> start = Optional.ofNullable(json.get("start")).map(stored -> new JobRun.Start(
                number(stored, "id"), new NodeId(text(stored, "node")), text(stored, "runnerId"), number(stored, "atMillis")));
        return new JobRun(
                (int) number(json, "number"), RoleFormat.read(field(json, "roles")).getFirst(), text(json, "packageDigest"),
                cause, (int) number(json, "attempt"), start,
                new RunResult(RunResult.State.valueOf(text(json, "state")), (int) number(json, "exitCode"), text(json, "error")),
                new LogTail(text(json, "log"), number(json, "logEndOffset")), number(json, "changedAtMillis"));
    }

    private static void writeCursors(ObjectNode json, Map<String, ScheduleCursor> cursors) {
        ArrayNode array = json.putArray("cursors");
        new TreeMap<>(cursors).forEach((role, cursor) -> array.addObject().put("role", role).put("schedule", cursor.schedule())
                .put("timeZone", cursor.timeZone()).put("coveredMillis", cursor.coveredMillis()));
    }

    private static Map<String, ScheduleCursor> cursors(JsonNode json) {
        Map<String, ScheduleCursor> cursors = new TreeMap<>();
        field(json, "cursors").forEach(cursor -> cursors.put(text(cursor, "role"),
                new ScheduleCursor(text(cursor, "schedule"), text(cursor, "timeZone"), number(cursor, "coveredMillis"))));
        return cursors;
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> element) {
        List<T> list = new ArrayList<>();
        array.forEach(json -> list.add(element.apply(json)));
        return list;
    }
}
