package io.lazuli.gateway;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The HTTP/2 connections of one event loop to instances. A further one is dialed only when the others are full. */
final class SessionPool {

    private final ProxyLoop loop;
    /** The oldest is filled first, so that spare connections expire. */
    private final Map<UpstreamTarget, List<UpstreamSession>> sessions = new HashMap<>();

    SessionPool(ProxyLoop loop) {
        this.loop = loop;
    }

    /** Returns a connection that takes one more stream. It may still be connecting. */
    UpstreamSession sessionTo(UpstreamTarget target, long nowNanos) {
        List<UpstreamSession> known = sessions.computeIfAbsent(target, first -> new ArrayList<>());
        for (UpstreamSession session : known) {
            if (session.takesStream(nowNanos)) {
                return session;
            }
        }
        UpstreamSession created = new UpstreamSession(
                loop, target, known.isEmpty() ? UpstreamSession.MAX_STREAMS : known.getFirst().maxStreams());
        known.add(created);
        created.dial();
        return created;
    }

    void review(long nowNanos) {
        for (List<UpstreamSession> known : sessions.values()) {
            known.forEach(session -> session.review(nowNanos));
            known.removeIf(UpstreamSession::isClosed);
        }
        sessions.values().removeIf(List::isEmpty);
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }
}
