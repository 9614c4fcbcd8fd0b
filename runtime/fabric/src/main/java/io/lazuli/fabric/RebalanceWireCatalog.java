package io.lazuli.fabric;

import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages about rebalancing: 2140–2159. A number never changes its meaning. */
public final class RebalanceWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2140, Controller.AskRebalancer.class)
                .message(2141, ControllerReply.RebalancingTold.class)
                .message(2142, Rebalancing.class)
                .message(2143, Rebalancing.State.class)
                .message(2144, Rebalancing.Move.class)
                .message(2145, Rebalancing.Staying.class);
    }
}
