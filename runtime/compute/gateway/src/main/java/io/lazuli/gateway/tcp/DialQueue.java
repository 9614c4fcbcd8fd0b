package io.lazuli.gateway.tcp;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Lets only a few attempts connect to one instance at once, and the others in their order. Those of a burst would overrun a short
 * listen backlog, or a relay that needs a TLS handshake for each, and so would their repetitions. For one event loop.
 *
 * @param <K> stands for an instance
 */
public final class DialQueue<K> {

    public static final int MAX_DIALS = 4;
    /** A queue is full while its oldest attempt has waited for so long. The limits of connections bound its length. */
    public static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** After so many failures in a row, an instance counts as one that accepts no connection. */
    static final int MAX_FAILURES = 4 * MAX_DIALS;

    public enum End { CONNECTED, FAILED, GIVEN_UP }

    private static final class Line {

        private final Set<Runnable> begun = new HashSet<>();
        /** With the time at which each has entered. */
        private final SequencedMap<Runnable, Long> waiting = new LinkedHashMap<>();
        private int failures;
    }

    private final Map<K, Line> lines = new HashMap<>();

    /** Whether a new connection must go elsewhere or be refused. Those that were admitted may still enter. */
    public boolean isFull(K instance, long nowNanos) {
        Line line = lines.get(instance);
        return line != null && !line.waiting.isEmpty() && nowNanos - line.waiting.firstEntry().getValue() >= MAX_DELAY_NANOS;
    }

    /** Whether this attempt has not begun, and the instance takes none of those before it. */
    public boolean waitsInVain(K instance, Runnable dial) {
        Line line = lines.get(instance);
        return line != null && line.failures >= MAX_FAILURES && line.waiting.containsKey(dial);
    }

    /** Runs {@code dial} now, or at its turn. */
    public void enter(K instance, Runnable dial, long nowNanos) {
        Line line = lines.computeIfAbsent(instance, first -> new Line());
        line.waiting.put(dial, nowNanos);
        advance(instance, line);
    }

    /** It may be called again. */
    public void leave(K instance, Runnable dial, End end) {
        Line line = lines.get(instance);
        if (line == null) {
            return;
        }
        line.waiting.remove(dial);
        if (line.begun.remove(dial) && end != End.GIVEN_UP) {
            line.failures = end == End.FAILED ? Math.min(line.failures + 1, MAX_FAILURES) : 0;
        }
        advance(instance, line);
    }

    private void advance(K instance, Line line) {
        if (line.begun.size() < MAX_DIALS && !line.waiting.isEmpty()) {
            Runnable next = line.waiting.pollFirstEntry().getKey();
            line.begun.add(next);
            next.run();
        } else if (line.begun.isEmpty()) {
            lines.remove(instance);
        }
    }
}
