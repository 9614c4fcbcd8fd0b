package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.spec.instance.Tenancy;

/** The stored form of a deployment's project, by the rules of {@link DurableFormat}. */
final class TenancyFormat {

    private TenancyFormat() {}

    static void write(ObjectNode json, Tenancy tenancy) {
        json.put("project", tenancy.project()).put("account", tenancy.account()).put("sandbox", tenancy.sandbox());
        if (tenancy.network()) {
            json.put("network", true);
        }
    }

    static Tenancy tenancy(JsonNode json) {
        return new Tenancy(DurableFormat.text(json, "project"), DurableFormat.text(json, "account"),
                DurableFormat.field(json, "sandbox").asBoolean(), json.path("network").asBoolean());
    }

    /** Nothing for a name that was never purged, nor given to a project. */
    static void writeTenure(ObjectNode snapshot, DeploymentState state) {
        Tenure tenure = state.tenure();
        if (!tenure.equals(Tenure.implied(state.revision()))) {
            write(snapshot.putObject("tenure").put("number", tenure.number()).put("held", tenure.held()), tenure.tenancy());
        }
    }

    static Tenure tenure(JsonNode snapshot) {
        JsonNode json = snapshot.get("tenure");
        return json == null ? Tenure.implied(DurableFormat.number(snapshot, "revision"))
                : new Tenure(tenancy(json), DurableFormat.number(json, "number"), DurableFormat.field(json, "held").asBoolean());
    }
}
