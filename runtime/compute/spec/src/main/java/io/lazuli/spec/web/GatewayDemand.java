package io.lazuli.spec.web;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** How the scaler learns from the gateways how many requests the roles with {@link WebRoleInfo#onDemand} have. */
public final class GatewayDemand {

    /** Each gateway registers here once it knows such a role. */
    public static final ServiceKey<Ask> KEY = ReleasedKeys.of("io.lazuli.host.GatewayDemand$Ask", "gateway-demand");

    private GatewayDemand() {}

    /**
     * Is answered at once. The last asker also gets a report whenever the gateway begins to hold requests for a role, so
     * {@code replyTo} should be a lasting actor.
     */
    public record Ask(ActorRef<Report> replyTo) implements WireMessage {}

    /** @param roles all that this gateway knows to be on demand, also those without requests; never staged ones */
    public record Report(NodeId node, List<RoleRequests> roles) implements WireMessage {

        public Report {
            roles = List.copyOf(roles);
        }
    }

    /**
     * The requests of one role at one gateway. A request is under way from its head to the end of its answer or WebSocket.
     *
     * @param meanUnderWay weighted by time, over about the last second; held requests are among them
     * @param held how many wait for an instance now
     * @param arrivedTotal since the gateway began to count, refused ones too; it begins at 0 again when the node restarts
     */
    public record RoleRequests(String deployment, String role, double meanUnderWay, int held, long arrivedTotal) {}
}
