package io.lazuli.host.publish;

import io.lazuli.host.WebCatalog;
import io.lazuli.host.WebInstance;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * All that one compute node has to tell gateways.
 *
 * @param sequence from 1, grows with each change for as long as the publisher lives
 */
public record WebReport(
        ActorRef<WebPublisher.Command> publisher, NodeId node, long sequence, WebCatalog catalog, List<WebInstance> instances)
        implements WireMessage {

    public WebReport {
        instances = List.copyOf(instances);
    }
}
