package io.lazuli.fabric.routes;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.RebalanceApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Rebalancing;

/** Serves {@link RebalanceApi}. */
public record RebalanceRoutes(FabricService fabric) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(RebalanceApi.BEGIN, request -> fabric.rebalance().thenApply(RebalanceRoutes::reply));
        routes.serve(RebalanceApi.GET, request -> fabric.rebalancing().thenApply(RebalanceRoutes::reply));
    }

    private static RebalanceApi.Rebalancing reply(Rebalancing told) {
        return new RebalanceApi.Rebalancing(told.controllerEpoch(), ApiJson.word(told.state()), told.detail(),
                told.moves().stream().map(move -> new RebalanceApi.Move(
                        move.instance().toString(), move.from(), move.to(), move.reason(), move.endedAtMillis(), move.error()))
                        .toList(),
                told.staying().stream().map(one -> new RebalanceApi.Staying(one.role(), one.reason())).toList());
    }
}
