package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.spec.web.TrafficState;
import java.util.ArrayList;
import java.util.List;

/** The stored form of restored and stopped deployments, by the rules of {@link DurableFormat}. */
final class RestoreFormat {

    private RestoreFormat() {}

    static void write(ObjectNode json, DeploymentEvent.Restored event) {
        json.put("requestId", event.requestId()).put("createdAtMillis", event.createdAtMillis());
        json.set("roles", RoleFormat.write(event.roles()));
        ArrayNode history = json.putArray("history");
        event.history().forEach(entry -> UpdateFormat.writeEntry(history.addObject(), entry));
        event.missingSettings().forEach(json.putArray("missingSettings")::add);
        TrafficFormat.write(json, new TrafficState(event.maintenance(), 0));
        AddedJobFormat.write(json, event.addedJobs());
    }

    static DeploymentEvent.Restored restored(JsonNode json) {
        List<HistoryEntry> history = new ArrayList<>();
        DurableFormat.field(json, "history").forEach(entry -> history.add(UpdateFormat.entry(entry)));
        return new DeploymentEvent.Restored(
                DurableFormat.text(json, "requestId"), RoleFormat.read(DurableFormat.field(json, "roles")),
                DurableFormat.number(json, "createdAtMillis"), history, missingSettings(json),
                TrafficFormat.traffic(json).maintenance(), AddedJobFormat.read(json));
    }

    /** Nothing for a deployment that runs. */
    static void writeStopped(ObjectNode json, DeploymentState state) {
        if (state.stopped()) {
            state.missingSettings().forEach(json.put("stopped", true).putArray("missingSettings")::add);
        }
    }

    static List<String> missingSettings(JsonNode json) {
        List<String> keys = new ArrayList<>();
        json.path("missingSettings").forEach(key -> keys.add(key.asText()));
        return keys;
    }
}
