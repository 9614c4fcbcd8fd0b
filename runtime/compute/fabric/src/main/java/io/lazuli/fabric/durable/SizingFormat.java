package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.fabric.deployment.Autoscaling;
import io.lazuli.fabric.deployment.DeploymentEvent.AutoScaled;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import java.util.ArrayList;
import java.util.List;

/** The stored form of {@link Sizing} and of what scale rules have done. A deployment that uses none of it stores nothing. */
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

    static void write(ObjectNode json, AutoScaled event) {
        json.put("role", event.role()).put("from", event.from()).put("to", event.to()).put("reason", event.reason())
                .put("atMillis", event.atMillis());
    }

    static AutoScaled autoScaled(JsonNode json) {
        return new AutoScaled(
                text(json, "role"), count(json, "from"), count(json, "to"), text(json, "reason"), number(json, "atMillis"));
    }

    static void writeAutoscaling(ObjectNode deployment, Autoscaling autoscaling) {
        if (autoscaling.equals(Autoscaling.NONE)) {
            return;
        }
        ArrayNode decisions = deployment.putObject("autoscaling").put("held", autoscaling.held())
                .put("seriesRevision", autoscaling.seriesRevision()).putArray("decisions");
        autoscaling.decisions().forEach(one -> write(decisions.addObject().put("revision", one.revision()),
                new AutoScaled(one.role(), one.from(), one.to(), one.reason(), one.atMillis())));
    }

    static Autoscaling autoscaling(JsonNode deployment) {
        JsonNode json = deployment.get("autoscaling");
        if (json == null) {
            return Autoscaling.NONE;
        }
        List<ScaleDecision> decisions = new ArrayList<>();
        for (JsonNode stored : field(json, "decisions")) {
            AutoScaled one = autoScaled(stored);
            decisions.add(new ScaleDecision(
                    number(stored, "revision"), one.role(), one.from(), one.to(), one.reason(), one.atMillis()));
        }
        return new Autoscaling(field(json, "held").asBoolean(), decisions, number(json, "seriesRevision"));
    }

    private static int count(JsonNode json, String name) {
        return (int) number(json, name);
    }
}
