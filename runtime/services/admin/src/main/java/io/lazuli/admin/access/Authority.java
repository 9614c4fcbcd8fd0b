package io.lazuli.admin.access;

import io.lazuli.admin.tokens.AccessStore;
import io.lazuli.admin.tokens.SignOuts;
import io.lazuli.service.audit.AuditTrail;
import io.lazuli.service.projects.Projects;

/** The parts of a node that the server asks about a request, and tells of it. */
public record Authority(AccessStore tokens, SignOuts signOuts, Projects projects, AuditTrail audit, Refusals refusals,
        Identities identities) {

    public Authority(AccessStore tokens, Projects projects, AuditTrail audit, Identities identities) {
        this(tokens, new SignOuts(tokens), projects, audit, new Refusals(), identities);
    }
}
