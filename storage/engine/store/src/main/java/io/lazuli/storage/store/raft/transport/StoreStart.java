package io.lazuli.storage.store.raft.transport;

import java.util.List;

/**
 * One start of a node's store, as it tells its peers.
 *
 * @param store a random number made with the directory, 0 from a node that tells none
 * @param number counts the starts of this directory
 * @param life a random number of this start
 * @param formerLives of the starts before, the newest first; at most {@value #MAX_FORMER_LIVES}
 */
public record StoreStart(long store, long number, long life, List<Long> formerLives) {

    /** As many as a greeting has room for. */
    static final int MAX_FORMER_LIVES = 28;
    static final StoreStart UNTOLD = new StoreStart(0, 0, 0);

    StoreStart(long store, long number, long life) {
        this(store, number, life, List.of());
    }

    /**
     * Whether this is {@code known} or a later start of the same directory, and not one of an older copy of it. Where the former
     * lives do not reach back to the known start, the number alone decides: a peer that was away for many restarts must not put
     * a good store out of use.
     */
    boolean follows(StoreStart known) {
        long since = number - known.number();
        if (since <= 0) {
            return since == 0 && life == known.life();
        }
        return since > formerLives.size() || formerLives.get((int) since - 1) == known.life();
    }
}
