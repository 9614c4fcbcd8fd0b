package io.lazuli.cluster;

import io.lazuli.cluster.clock.ClockExchange;
import io.lazuli.cluster.links.LinkReport;
import io.lazuli.cluster.links.LinkWitness;
import io.lazuli.cluster.membership.OtherClusters;
import io.lazuli.kernel.wire.WireCatalog;

/** The cluster's messages: 1500–1509. */
public final class ClusterWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1500, Roster.Introduce.class)
                .message(1501, Roster.NodeCard.class)
                .message(1502, ClockExchange.Told.class)
                .message(1503, OtherClusters.AskWhere.class)
                .message(1504, OtherClusters.LedElsewhere.class)
                .message(1505, LinkWitness.Ask.class)
                .message(1506, LinkWitness.Answer.class)
                .message(1507, LinkReport.class)
                .message(1508, LinkReport.Contact.class)
                .message(1509, LinkReport.Fault.class);
    }
}
