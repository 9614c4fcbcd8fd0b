package io.lazuli.gateway.feed;

import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.RequestPage;
import io.lazuli.kernel.wire.WireCatalog;

/** The gateway's messages: 1800–1899. A number never changes its meaning. */
public final class GatewayWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1800, GatewayFeed.ReadRequests.class)
                .message(1801, GatewayFeed.NodeRequests.class)
                .message(1802, RequestPage.class)
                .message(1803, LoggedRequest.class);
    }
}
