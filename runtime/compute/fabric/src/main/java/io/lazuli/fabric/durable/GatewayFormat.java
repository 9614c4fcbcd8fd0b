package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.WebOptions;
import java.util.TreeMap;

/** The stored form of a role's protocol and {@link GatewayPolicy}. A role that has the defaults stores nothing. */
final class GatewayFormat {

    private GatewayFormat() {}

    static void writeOptions(ObjectNode options, WebOptions web) {
        if (!web.hasGatewayKeys()) {
            return;
        }
        GatewayPolicy policy = web.policy();
        RequestLimits limits = policy.limits();
        ObjectNode json = options.putObject("gateway").put("protocol", web.protocol().name())
                .put("healthService", web.healthService()).put("compression", policy.compression())
                .put("canonicalHost", policy.canonicalHost()).put("silenceTimeoutMillis", limits.silenceTimeoutMillis())
                .put("streamSilenceTimeoutMillis", limits.streamSilenceTimeoutMillis()).put("maxBodyBytes", limits.maxBodyBytes())
                .put("rateRequests", limits.rateRequests()).put("ratePeriodMillis", limits.ratePeriodMillis())
                .put("rateBurst", limits.rateBurst()).put("errorPage", policy.errorPage().path())
                .put("maintenancePage", policy.maintenancePage().path());
        new TreeMap<>(policy.responseHeaders()).forEach(json.putObject("responseHeaders")::put);
    }

    static WebOptions added(JsonNode options, WebOptions web) {
        JsonNode json = options.get("gateway");
        if (json == null) {
            return web;
        }
        RequestLimits limits = new RequestLimits(
                number(json, "silenceTimeoutMillis"), number(json, "streamSilenceTimeoutMillis"), number(json, "maxBodyBytes"),
                (int) number(json, "rateRequests"), number(json, "ratePeriodMillis"), (int) number(json, "rateBurst"));
        return web.withGatewayKeys(HttpProtocol.valueOf(text(json, "protocol")), text(json, "healthService"), new GatewayPolicy(
                field(json, "compression").asBoolean(), text(json, "canonicalHost"), ImageFormat.byName(json, "responseHeaders"),
                limits, text(json, "errorPage"), text(json, "maintenancePage")));
    }
}
