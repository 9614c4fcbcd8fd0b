package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.AddedJob;
import io.lazuli.spec.role.JobOptions;
import java.util.List;

/** The form of added jobs in the journal and in backups, by the rules of {@link DurableFormat}. An empty list is left out. */
public final class AddedJobFormat {

    private static final String FIELD = "addedJobs";

    private AddedJobFormat() {}

    public static void write(ObjectNode json, List<AddedJob> jobs) {
        for (AddedJob job : jobs) {
            JobOptions options = job.options();
            ObjectNode stored = json.withArrayProperty(FIELD).addObject().put("name", job.name()).put("role", job.role())
                    .put("schedule", options.schedule()).put("timeZone", options.timeZone()).put("retries", options.retries())
                    .put("overlap", options.overlap()).put("timeoutMillis", options.timeoutMillis())
                    .put("skipsEntrypoint", job.skipsEntrypoint());
            job.command().forEach(stored.putArray("command")::add);
        }
    }

    public static List<AddedJob> read(JsonNode json) {
        return json.path(FIELD).valueStream().map(job -> new AddedJob(
                text(job, "name"), text(job, "role"), field(job, "command").valueStream().map(JsonNode::asText).toList(),
                new JobOptions(text(job, "schedule"), text(job, "timeZone"), (int) number(job, "retries"),
                        field(job, "overlap").asBoolean(), number(job, "timeoutMillis")),
                field(job, "skipsEntrypoint").asBoolean())).toList();
    }
}
