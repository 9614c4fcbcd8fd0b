package io.lazuli.service.audit;

import java.util.concurrent.CompletionStage;

/** Takes the entries of the audit log on an edge node. Any thread; it never blocks. */
public interface AuditTrail {

    /**
     * For a change or a disclosure it completes when the entry is durable, and after a second at the latest. It is complete at
     * once for the other kinds, and while the store is known to take no entries. It never fails.
     */
    CompletionStage<Void> record(AuditEntry entry);
}
