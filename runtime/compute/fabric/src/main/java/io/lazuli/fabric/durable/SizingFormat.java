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
import java.util.ArrayList;
import java.util.List;

/** The stored form of what scale rules have done. A deployment without any rule stores nothing. */
final class SizingFormat {
    private SizingFormat() {}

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
