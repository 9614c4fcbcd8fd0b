package io.lazuli.fabric;

import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages about rebalancing: 2240–2259. A number never changes its meaning. */
public final class RebalanceWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2240, Controller.AskRebalancer.class)
                .message(2241, ControllerReply.RebalancingTold.class)
                .message(2242, Rebalancing.class)
                .message(2243, Rebalancing.State.class)
                .message(2244, Rebalancing.Move.class)
                .message(2245, Rebalancing.Staying.class);
    }
}
