package io.lazuli.gateway;

import io.lazuli.net.listen.ClientAcceptor;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Counts the streams of one connection as connections, because each may need one to an instance. One stream at a time uses the
 * connection's own slot. A slot is returned as the action that frees it.
 */
final class StreamSlots {

    /** Null for a private connection, whose held requests keep their slots. */
    private final ClientAcceptor.Place place;
    private final Supplier<Optional<Runnable>> furtherSlots;
    private final Optional<Runnable> ownSlot = Optional.of(() -> ownSlotUsed = false);
    private boolean ownSlotUsed;

    private StreamSlots(ClientAcceptor.Place place, Supplier<Optional<Runnable>> furtherSlots) {
        this.place = place;
        this.furtherSlots = furtherSlots;
    }

    static StreamSlots ofPort(ClientAcceptor.Place place) {
        return new StreamSlots(place, place::tryTakeAnother);
    }

    static StreamSlots ofPrivateConnection(Supplier<Optional<Runnable>> furtherSlots) {
        return new StreamSlots(null, furtherSlots);
    }

    Optional<Runnable> tryAcquire() {
        if (ownSlotUsed || !tryKeepConnection()) {
            return furtherSlots.get();
        }
        ownSlotUsed = true;
        return ownSlot;
    }

    /** Returns whether the connection has its own slot, which it may have given up for a held request. */
    boolean tryKeepConnection() {
        return place == null || place.tryReturn();
    }

    /** Returns the slot that a request keeps while it is held. */
    Optional<Runnable> beginHold(Optional<Runnable> slot) {
        if (place == null) {
            return slot;
        }
        slot.ifPresent(Runnable::run);
        if (!ownSlotUsed) {
            place.leave();
        }
        return Optional.empty();
    }

    /** The last slots of a port are for new requests. */
    Optional<Runnable> tryAcquireAfterHold(Semaphore extraSlots) {
        Optional<Runnable> slot = place.isPortNearlyFull() ? Optional.empty() : tryAcquire();
        return slot.isEmpty() && extraSlots.tryAcquire() ? Optional.of(extraSlots::release) : slot;
    }

    /** Whether a request that has sent so little within {@code lazuli.net.body-rate-interval} must free its slot. */
    boolean isTooSlow(long receivedBytes) {
        return place != null && place.isTooSlow(receivedBytes);
    }
}
