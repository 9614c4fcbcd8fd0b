package io.lazuli.systemtest.api;

import io.lazuli.api.audit.AuditApi;
import io.lazuli.audit.AuditRoutes;
import java.util.List;

/** An audit log of one entry, whose detail shows how the query was read. */
final class ScriptedAudit {

    private ScriptedAudit() {}

    static AuditRoutes routes() {
        return new AuditRoutes((query, caller, project) -> new AuditApi.Entries(List.of(new AuditApi.Entry("0a", 1_000, "change",
                "ok", 1, "token/ci", "192.0.2.7", "DELETE /api/v1/deployments/{name}", "/api/v1/deployments/cart",
                "deployment/cart", project.orElse("shop"), query.toString(), 202, "", "node-1")),
                query.marker() == null ? "0a" : null));
    }
}
