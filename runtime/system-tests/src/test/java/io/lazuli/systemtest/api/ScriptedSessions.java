package io.lazuli.systemtest.api;

import io.lazuli.api.database.SessionApi;
import io.lazuli.api.database.SessionApi.Lock;
import io.lazuli.api.database.SessionApi.Session;
import io.lazuli.database.query.SessionRoutes;
import java.util.List;
import java.util.Map;

/** Each database has a session that blocks another, and a copy that does not answer. */
final class ScriptedSessions {

    private ScriptedSessions() {}

    static SessionRoutes routes(Script script) {
        List<Session> sessions = List.of(
                new Session("node-2", false, 41, "orders_a", "orders", "psql", "idle in transaction", 100, 900, 800L, 700L,
                        "Client: ClientRead", List.of(), 1, null,
                        List.of(new Lock("relation", "AccessExclusiveLock", "public.orders")), "lock table orders"),
                new Session("node-2", false, 42, "orders_a", "orders", "", "active", 400, 600, 500L, 500L, "Lock: relation",
                        List.of(41), 0, new Lock("relation", "AccessShareLock", "public.orders"), List.of(), "table orders"),
                new Session("node-1", true, 43, "orders_b", "orders", "", "idle", 700, 300, null, null, "Client: ClientRead",
                        List.of(), 0, null, List.of(), ""));
        return new SessionRoutes(script.fake(SessionRoutes.Operations.class, Map.<String, Object>of(
                "list", new SessionApi.Sessions(sessions, List.of("The server on node-3 has not answered.")),
                "end", new SessionApi.Ended("node-2", 41, "orders_a", true))), Runnable::run);
    }
}
