package io.lazuli.gateway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Keeps the unused HTTP/1 connections of one event loop to instances. */
final class ConnectionPool {

    /** The JDK's server closes idle connections above 200 without notice, which fails a POST that is sent on one. */
    private static final int MAX_IDLE_PER_TARGET = 64;

    /** The most recently used is last and is taken first, so that spare connections expire. */
    private final Map<UpstreamTarget, Deque<UpstreamConnection>> idle = new HashMap<>();

    /** Null if none is kept. */
    UpstreamConnection take(UpstreamTarget target, long nowNanos) {
        Deque<UpstreamConnection> kept = idle.get(target);
        while (kept != null && !kept.isEmpty()) {
            UpstreamConnection connection = kept.removeLast();
            if (!closeIfUnusable(target, connection, nowNanos)) {
                return connection;
            }
        }
        return null;
    }

    void keep(UpstreamTarget target, UpstreamConnection connection, long untilNanos, long nowNanos) {
        connection.rest(untilNanos);
        if (!closeIfUnusable(target, connection, nowNanos)) {
            Deque<UpstreamConnection> kept = idle.computeIfAbsent(target, first -> new ArrayDeque<>());
            kept.addLast(connection);
            if (kept.size() > MAX_IDLE_PER_TARGET) {
                kept.removeFirst().close();
            }
        }
    }

    void closeExpired(long nowNanos) {
        idle.forEach((target, kept) -> kept.removeIf(connection -> closeIfUnusable(target, connection, nowNanos)));
        idle.values().removeIf(Deque::isEmpty);
    }

    boolean isEmpty() {
        return idle.isEmpty();
    }

    private static boolean closeIfUnusable(UpstreamTarget target, UpstreamConnection connection, long nowNanos) {
        boolean unusable = !target.upstream().ready() || !connection.usable(nowNanos);
        if (unusable) {
            connection.close();
        }
        return unusable;
    }
}
