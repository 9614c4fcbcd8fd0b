package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.WebOptions;

/** The stored form of {@link WebOptions}, within a role's options. A role that uses none of them stores nothing. */
final class WebFormat {

    private WebFormat() {}

    static void writeOptions(ObjectNode options, WebOptions web) {
        if (!web.equals(WebOptions.NONE)) {
            options.putObject("web").put("healthTimeoutMillis", web.healthTimeoutMillis())
                    .put("healthIntervalMillis", web.healthIntervalMillis()).put("healthStatuses", web.healthStatuses())
                    .put("cookieAffinity", web.cookieAffinity()).put("rawTarget", web.rawTarget()).put("war", web.war())
                    .put("storedSessions", web.storedSessions()).put("site", web.site()).put("fallback", web.fallback());
        }
        GatewayFormat.writeOptions(options, web);
    }

    static WebOptions options(JsonNode options) {
        JsonNode json = options.get("web");
        return json == null ? WebOptions.NONE : GatewayFormat.added(options, new WebOptions(
                number(json, "healthTimeoutMillis"), number(json, "healthIntervalMillis"), text(json, "healthStatuses"),
                field(json, "cookieAffinity").asBoolean(), field(json, "rawTarget").asBoolean(), text(json, "war"),
                field(json, "storedSessions").asBoolean(), text(json, "site"), text(json, "fallback")));
    }
}
