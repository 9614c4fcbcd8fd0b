package io.lazuli.spec.web;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * All that one compute node has to tell gateways.
 *
 * @param sequence from 1, grows with each change for as long as the publisher lives
 * @param catalog {@link WebCatalog#UNKNOWN} if it is left out
 * @param catalogId of the node's catalog. A gateway must not use the instances with an older one
 */
public record WebReport(
        ActorRef<Command> publisher, NodeId node, long sequence, WebCatalog catalog, List<WebInstance> instances,
        CatalogId catalogId) implements WireMessage {

    public WebReport {
        instances = List.copyOf(instances);
        // A node of an earlier version sends no id, and always the catalog.
        catalogId = catalogId == null ? catalog.id() : catalogId;
    }

    public WebReport(
            ActorRef<Command> publisher, NodeId node, long sequence, WebCatalog catalog,
            List<WebInstance> instances) {
        this(publisher, node, sequence, catalog, instances, catalog.id());
    }

    /** The same report with only the id of its catalog. */
    public WebReport withoutCatalog() {
        return new WebReport(publisher, node, sequence, WebCatalog.UNKNOWN, instances, catalogId);
    }
}
