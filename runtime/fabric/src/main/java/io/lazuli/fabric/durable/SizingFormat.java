package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.host.Resources;
import io.lazuli.host.ScaleRule;
import io.lazuli.host.Sizing;

/** The stored form of {@link Sizing}, within a role's options. A role that uses none of it stores nothing. */
final class SizingFormat {
    private SizingFormat() {}

    static void writeOptions(ObjectNode options, Sizing sizing) {
        if (sizing.equals(Sizing.NONE)) {
            return;
        }
        ObjectNode json = options.putObject("sizing").put("memoryMib", sizing.resources().memoryMib())
                .put("cpuMillicores", sizing.resources().cpuMillicores()).put("pinned", sizing.pinned());
        ScaleRule rule = sizing.scale();
        if (rule.isSet()) {
            json.putObject("scale").put("min", rule.min()).put("max", rule.max())
                    .put("messagesPerInstance", rule.messagesPerInstance()).put("queue", rule.queue())
                    .put("requestsPerInstance", rule.requestsPerInstance()).put("workPerInstance", rule.workPerInstance())
                    .put("cpuPercent", rule.cpuPercent()).put("timetable", rule.timetable()).put("timeZone", rule.timeZone())
                    .put("shrinkAfterMillis", rule.shrinkAfterMillis());
        }
    }

    static Sizing options(JsonNode options) {
        JsonNode json = options.get("sizing");
        return json == null ? Sizing.NONE : new Sizing(
                json.has("scale") ? rule(json.get("scale")) : ScaleRule.NONE,
                new Resources(count(json, "memoryMib"), count(json, "cpuMillicores")), field(json, "pinned").asBoolean());
    }

    private static ScaleRule rule(JsonNode json) {
        return new ScaleRule(
                count(json, "min"), count(json, "max"), count(json, "messagesPerInstance"), text(json, "queue"),
                count(json, "requestsPerInstance"), count(json, "workPerInstance"), count(json, "cpuPercent"),
                text(json, "timetable"), text(json, "timeZone"), number(json, "shrinkAfterMillis"));
    }

    private static int count(JsonNode json, String name) {
        return (int) number(json, name);
    }
}
