package io.lazuli.fabric.project;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.host.Tenancy;

/**
 * What is stored of one project.
 *
 * <pre>
 *   create ──▶ OPEN ── rm ──▶ CLOSING ── it owns nothing ──▶ REMOVED ── its account is gone ──▶ (absent)
 *                ▲── it owns something ──┘
 * </pre>
 *
 * @param account empty for the default project, whose roles get the account that the nodes' settings name
 * @param removal names the request that is closing it; otherwise empty
 * @param creation names the request that has created it; empty if that is not known
 */
public record ProjectEntry(
        String name, String account, boolean sandbox, Quotas quotas, long createdAtMillis, Phase phase, String removal,
        String creation) {

    /** The default project until somebody changes it. */
    public static final ProjectEntry DEFAULT = open(Resource.DEFAULT_PROJECT, "", false, Quotas.NONE, 0);

    /** Only an open project gets deployments. The names are stored. */
    public enum Phase { OPEN, CLOSING, REMOVED }

    public static ProjectEntry open(String name, String account, boolean sandbox, Quotas quotas, long createdAtMillis) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, Phase.OPEN, "", "");
    }

    public Tenancy tenancy() {
        return new Tenancy(name, account, sandbox);
    }

    public ProjectEntry createdBy(String request) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, phase, removal, request);
    }

    ProjectEntry in(Phase other, String byRemoval) {
        return new ProjectEntry(name, account, sandbox, quotas, createdAtMillis, other, byRemoval, creation);
    }

    public ProjectEntry with(boolean otherSandbox, Quotas otherQuotas) {
        return new ProjectEntry(name, account, otherSandbox, otherQuotas, createdAtMillis, phase, removal, creation);
    }
}
