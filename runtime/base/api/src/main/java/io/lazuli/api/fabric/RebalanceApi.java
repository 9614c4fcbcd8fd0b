package io.lazuli.api.fabric;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Permission;
import java.util.List;

/** Evens out the role instances over the nodes, one at a time. */
public final class RebalanceApi {

    public static final Endpoint<Empty, Rebalancing> BEGIN = Endpoint.post(
            "/rebalance", Permission.OPERATE, Empty.class, Rebalancing.class,
            "Begins to even out the instances over the nodes").answering(202);
    public static final Endpoint<Empty, Rebalancing> GET = Endpoint.get(
            "/rebalance", Permission.READ, Empty.class, Rebalancing.class, "Tells how far the instances are evened out");

    private RebalanceApi() {}

    /**
     * @param controllerEpoch changes when another controller takes over, which knows of no earlier request or move
     * @param state {@code idle}, {@code waiting} or {@code moving}
     * @param detail the move under way, or what it waits for; empty when it is idle
     * @param moves the newest 100 that have ended, oldest first
     * @param staying at most 100 roles that were left uneven
     */
    public record Rebalancing(long controllerEpoch, String state, String detail, List<Move> moves, List<Staying> staying) {

        public static final String IDLE = "idle";
    }

    /**
     * @param instance as in {@code shop/web/2}
     * @param error why it was given up; empty if the instance has moved
     */
    public record Move(String instance, String from, String to, String reason, long endedAtMillis, String error) {}

    /** @param role as in {@code shop/web} */
    public record Staying(String role, String reason) {}
}
