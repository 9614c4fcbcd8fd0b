package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;

/**
 * A storage node as the {@link SlotTable} knows it.
 *
 * @param raftAddress its name as a voter, by which the store knows it
 * @param weightBytes the room that it has for chunks, used or not; 0 or more
 */
public record SlotMember(NodeId node, String raftAddress, String faultDomain, long weightBytes, State state) {

    /** The constants are stored by name. */
    public enum State {
        /** It gets a share of the slots, also while it is away for less than {@code repair-after}. */
        ACTIVE,
        /** It is gone. It stays a holder only where no active member can replace it. */
        LOST,
        /** It is being removed. It stays a holder only where no active member can replace it. */
        LEAVING,
        /** It is being removed with {@code --fewer-copies}. It stays a holder only while there is no active member at all. */
        DISPENSABLE
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }
}
