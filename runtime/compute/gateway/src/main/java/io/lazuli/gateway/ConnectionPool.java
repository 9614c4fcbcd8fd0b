package io.lazuli.gateway;

import io.lazuli.gateway.routing.Upstream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Keeps the unused HTTP/1 connections of one event loop to instances. */
final class ConnectionPool {

    /** The JDK's server closes idle connections above 200 without notice, which fails a POST that is sent on one. */
    private static final int MAX_IDLE_PER_UPSTREAM = 64;

    /** The most recently used is last and is taken first, so that spare connections expire. */
    private final Map<Upstream, Deque<UpstreamConnection>> idle = new HashMap<>();

    /** Null if none is kept. */
    UpstreamConnection take(Upstream upstream, long nowNanos) {
        Deque<UpstreamConnection> kept = idle.get(upstream);
        while (kept != null && !kept.isEmpty()) {
            UpstreamConnection connection = kept.removeLast();
            if (!closeIfUnusable(upstream, connection, nowNanos)) {
                return connection;
            }
        }
        return null;
    }

    void keep(Upstream upstream, UpstreamConnection connection, long untilNanos, long nowNanos) {
        connection.rest(untilNanos);
        if (!closeIfUnusable(upstream, connection, nowNanos)) {
            Deque<UpstreamConnection> kept = idle.computeIfAbsent(upstream, first -> new ArrayDeque<>());
            kept.addLast(connection);
            if (kept.size() > MAX_IDLE_PER_UPSTREAM) {
                kept.removeFirst().close();
            }
        }
    }

    void closeExpired(long nowNanos) {
        idle.forEach((upstream, kept) -> kept.removeIf(connection -> closeIfUnusable(upstream, connection, nowNanos)));
        idle.values().removeIf(Deque::isEmpty);
    }

    boolean isEmpty() {
        return idle.isEmpty();
    }

    private static boolean closeIfUnusable(Upstream upstream, UpstreamConnection connection, long nowNanos) {
        boolean unusable = !upstream.ready() || !connection.usable(nowNanos);
        if (unusable) {
            connection.close();
        }
        return unusable;
    }
}
