package io.lazuli.gateway.tcp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets only a few attempts connect to one instance at once, and the others in their order. Each attempt through a relay needs a
 * TLS handshake. Those of a burst would all be too slow together, and so would their repetitions. For one event loop.
 *
 * @param <K> stands for an instance
 */
public final class DialQueue<K> {

    private static final int MAX_DIALS = 4;

    /** The first {@link #MAX_DIALS} of each have begun. The limits of connections bound them. */
    private final Map<K, List<Runnable>> dials = new HashMap<>();

    /** Runs {@code dial} now, or at its turn. */
    public void enter(K instance, Runnable dial) {
        List<Runnable> queue = dials.computeIfAbsent(instance, first -> new ArrayList<>());
        queue.add(dial);
        if (queue.size() <= MAX_DIALS) {
            dial.run();
        }
    }

    /** For an attempt that has ended or is given up. It may be called again. */
    public void leave(K instance, Runnable dial) {
        List<Runnable> queue = dials.get(instance);
        int position = queue == null ? -1 : queue.indexOf(dial);
        if (position < 0) {
            return;
        }
        queue.remove(position);
        if (queue.isEmpty()) {
            dials.remove(instance);
        } else if (position < MAX_DIALS && queue.size() >= MAX_DIALS) {
            queue.get(MAX_DIALS - 1).run();
        }
    }
}
