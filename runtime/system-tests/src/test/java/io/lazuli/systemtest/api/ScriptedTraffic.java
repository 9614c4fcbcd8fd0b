package io.lazuli.systemtest.api;

import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.TrafficService;
import io.lazuli.fabric.routes.TrafficRoutes;
import io.lazuli.spec.web.TrafficState;
import java.util.Map;

/** A deployment whose staged version has had no request, at gateways in every state. */
final class ScriptedTraffic {

    private ScriptedTraffic() {}

    static TrafficRoutes routes(Script script) {
        TrafficService.Status shared = new TrafficService.Status(new TrafficState(false, 10), 3, 4, true);
        TrafficService traffic = script.fake(TrafficService.class, Map.of("status", shared, "setStagedShare", shared,
                "setMaintenance",
                (Script.Reply) given -> new TrafficService.Status(new TrafficState((Boolean) given[1], 0), 3, 0, true)));
        TrafficSurvey.Result found = new TrafficSurvey.Result(new TrafficApi.Gateways(4, 3, 2, 1, 7), new TrafficApi.Comparison(
                300, new TrafficApi.Side(90, 2, 1_200L, 8_000L, 31_000L), new TrafficApi.Side(0, 0, null, null, null)));
        return new TrafficRoutes(script.fake(FabricService.class, Map.of("traffic", traffic)),
                script.fake(TrafficSurvey.class, Map.of("of", found)));
    }
}
