package io.lazuli.gateway.service;

import io.lazuli.gateway.HoldRefusal;
import io.lazuli.gateway.RoleLoad;
import io.lazuli.service.Samples;
import java.util.List;
import java.util.Locale;

/** The metrics of the web roles that have a scale rule. */
final class DemandSamples {

    private DemandSamples() {}

    static void addTo(Samples samples, List<RoleLoad> loads) {
        for (RoleLoad load : loads) {
            String deployment = load.requests().deployment();
            String role = load.requests().role();
            samples.gauge("lazuli.gateway.requests.under.way", "Requests under way, as a mean of the last second",
                    load.requests().meanUnderWay(), "deployment", deployment, "role", role);
            samples.gauge("lazuli.gateway.held.requests", "Requests that wait for an instance",
                    load.requests().held(), "deployment", deployment, "role", role);
            for (HoldRefusal reason : HoldRefusal.values()) {
                samples.counter("lazuli.gateway.hold.refusals", "Requests that got 503 for lack of an instance",
                        load.refused().getOrDefault(reason, 0L),
                        "deployment", deployment, "role", role, "reason", reason.name().toLowerCase(Locale.ROOT));
            }
        }
    }
}
