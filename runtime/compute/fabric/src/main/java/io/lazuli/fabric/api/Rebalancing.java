package io.lazuli.fabric.api;

import io.lazuli.spec.instance.InstanceKey;
import java.util.List;

/**
 * How far the controller is with evening out instances. It knows only what has happened since it started.
 *
 * @param controllerEpoch changes when another controller takes over, which knows of no earlier request
 * @param detail the move under way, or what it waits for; empty when it is idle
 * @param moves the newest {@link #MAX_MOVES} that have ended, oldest first
 * @param staying at most {@link #MAX_STAYING} roles that the last look has left uneven
 */
public record Rebalancing(long controllerEpoch, State state, String detail, List<Move> moves, List<Staying> staying) {

    public static final int MAX_MOVES = 100;
    public static final int MAX_STAYING = 100;

    public enum State { IDLE, WAITING, MOVING }

    /**
     * @param reason the counts that called for it
     * @param error why it was given up; empty if the instance has moved
     */
    public record Move(InstanceKey instance, String from, String to, String reason, long endedAtMillis, String error) {}

    /** @param role with its deployment, as in {@code shop/web} */
    public record Staying(String role, String reason) {}

    public Rebalancing {
        moves = List.copyOf(moves);
        staying = List.copyOf(staying);
    }
}
