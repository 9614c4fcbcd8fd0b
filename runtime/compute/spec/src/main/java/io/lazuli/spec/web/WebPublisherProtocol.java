package io.lazuli.spec.web;

import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceKey;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * What gateways ask the actor that publishes the web instances of a node.
 *
 * <pre>
 * gateway ── Poll, every few seconds ───▶ publisher
 *         ◀─ WebReport, at each change ──            an instance that is to stop is STOPPING in it
 *         ── FetchCatalog ──────────────▶            if a report names a catalog that the gateway lacks
 *         ── Release, when it is idle ──▶            from all gateways: the instance stops
 *         ── Confirm ───────────────────▶            before an answer of a durable role leaves
 * </pre>
 */
public final class WebPublisherProtocol {

    public static final ServiceKey<Command> SERVICE_KEY =
            ReleasedKeys.of("io.lazuli.host.publish.WebPublisher$Command", "web-publisher");
    /** Gateways register here. Death watch would not do: Pekko ignores it while the gateway's node is still joining. */
    public static final ServiceKey<WebReport> GATEWAYS_KEY = ReleasedKeys.of("io.lazuli.host.publish.WebReport", "web-reports");
    /**
     * A gateway whose registered actor has this name fetches catalogs. Those of earlier versions get one in every report.
     * The name tells them apart before their first message, so a gateway that starts is not sent a catalog by every node.
     */
    public static final String FETCHING_GATEWAY_NAME = "fetches-catalogs";

    /** What a publisher takes. */
    public sealed interface Command {}

    /** Asks for the current report unless it has the known sequence number: a report may have been lost. */
    public record Poll(ActorRef<WebReport> gateway, long knownSequence) implements Command, WireMessage {}

    /** Asks for the current report with its catalog. Sent only to a publisher that has left one out, and so knows this. */
    public record FetchCatalog(ActorRef<WebReport> gateway) implements Command, WireMessage {}

    /** The gateway has no request under way on the instance, and begins none. */
    public record Release(ActorRef<WebReport> gateway, InstanceKey key, int port) implements Command, WireMessage {}

    /** Is sent only for an instance with an {@link AnswerGate}. It can be repeated. */
    public record Confirm(Barrier barrier, ActorRef<Barrier.Outcome> replyTo) implements Command, WireMessage {}

    /** The publisher's own messages, which never leave its node. */
    public non-sealed interface LocalCommand extends Command {}

    private WebPublisherProtocol() {}
}
