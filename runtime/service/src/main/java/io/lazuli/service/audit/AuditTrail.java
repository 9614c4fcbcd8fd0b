package io.lazuli.service.audit;

import java.util.concurrent.CompletionStage;

/** Takes the entries of the audit log on an edge node. Any thread; it never blocks. */
public interface AuditTrail {

    /** Completes when the entry is durable, or after a short limit while the store does not answer. It never fails. */
    CompletionStage<Void> record(AuditEntry entry);
}
