package io.lazuli.audit;

import io.lazuli.api.Caller;
import io.lazuli.api.audit.AuditApi;
import java.util.Optional;

/** The audit log as its readers see it. */
public interface AuditLog {

    /**
     * Finds one page of the entries that the caller may read. Blocks.
     *
     * @param project to which the page is narrowed
     */
    AuditApi.Entries find(AuditApi.ListEntries query, Caller caller, Optional<String> project);
}
