package io.lazuli.node;

import io.lazuli.kernel.wire.WireCatalog;
import io.lazuli.node.diagnosis.Informant;
import io.lazuli.node.membership.OtherClusters;

/** The node module's messages: 1500–1599. */
public final class NodeWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1500, Roster.Introduce.class)
                .message(1501, Roster.NodeCard.class)
                .message(1502, ClockExchange.Told.class)
                .message(1503, OtherClusters.AskWhere.class)
                .message(1504, OtherClusters.LedElsewhere.class)
                .message(1510, Informant.Question.class)
                .message(1511, Informant.Reply.class);
    }
}
