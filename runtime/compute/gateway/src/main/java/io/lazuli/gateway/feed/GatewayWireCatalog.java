package io.lazuli.gateway.feed;

import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.RequestPage;
import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.gateway.visits.VisitTally;
import io.lazuli.kernel.wire.WireCatalog;

/** The gateway's messages: 1700–1799. A number never changes its meaning. */
public final class GatewayWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1700, GatewayFeed.ReadRequests.class)
                .message(1701, GatewayFeed.NodeRequests.class)
                .message(1702, RequestPage.class)
                .message(1703, LoggedRequest.class)
                .message(1704, GatewayFeed.ReadVisits.class)
                .message(1705, VisitReport.class)
                .message(1706, VisitTally.class);
    }
}
