package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.web.TrafficState;

/** The stored form of maintenance and the staged share, by the rules of {@link DurableFormat}. Defaults are left out. */
final class TrafficFormat {

    private TrafficFormat() {}

    static void write(ObjectNode json, TrafficState traffic) {
        if (traffic.maintenance()) {
            json.put("maintenance", true);
        }
        if (traffic.stagedPercent() > 0) {
            json.put("stagedPercent", traffic.stagedPercent());
        }
    }

    static TrafficState traffic(JsonNode json) {
        return new TrafficState(json.path("maintenance").asBoolean(), json.path("stagedPercent").asInt());
    }
}
