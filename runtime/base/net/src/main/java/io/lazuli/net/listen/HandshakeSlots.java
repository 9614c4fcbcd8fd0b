package io.lazuli.net.listen;

import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Bounds the handshakes in progress on one port. A newcomer is never refused, because strangers could then keep everybody out.
 * Instead the oldest handshake of the address that has the most is ended. Any thread.
 */
public final class HandshakeSlots {

    /** One handshake. Close it when that has ended, also more than once. */
    public final class Slot implements AutoCloseable {

        private final String client;
        private final Runnable abort;

        private Slot(String client, Runnable abort) {
            this.client = client;
            this.abort = abort;
        }

        @Override
        public void close() {
            release(this);
        }
    }

    private final int maxSlots;
    private final SequencedSet<Slot> slots = new LinkedHashSet<>();
    private final Map<String, Integer> countsByClient = new HashMap<>();

    public HandshakeSlots(int maxSlots) {
        this.maxSlots = maxSlots;
    }

    /** @param abort ends the connection to make room; on any thread, and without blocking */
    public Slot take(InetAddress address, Runnable abort) {
        Slot taken = new Slot(AddressShares.clientOf(address), abort);
        add(taken).ifPresent(evicted -> evicted.abort.run());
        return taken;
    }

    private synchronized Optional<Slot> add(Slot taken) {
        Optional<Slot> evicted = Optional.empty();
        if (slots.size() >= maxSlots) {
            int most = Collections.max(countsByClient.values());
            evicted = slots.stream().filter(slot -> countsByClient.get(slot.client) == most).findFirst();
            evicted.ifPresent(this::release);
        }
        slots.add(taken);
        countsByClient.merge(taken.client, 1, Integer::sum);
        return evicted;
    }

    private synchronized void release(Slot slot) {
        if (slots.remove(slot)) {
            countsByClient.compute(slot.client, (client, count) -> count == 1 ? null : count - 1);
        }
    }
}
