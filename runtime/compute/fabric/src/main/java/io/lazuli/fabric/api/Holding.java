package io.lazuli.fabric.api;

import io.lazuli.host.Tenancy;

/**
 * A deployment as its project's.
 *
 * @param instances that count towards the quota, as does {@code memoryMib}
 * @param runsInNode whether a role has {@code isolation = node}
 */
public record Holding(String name, Tenancy tenancy, ClaimState standing, int instances, long memoryMib, boolean runsInNode) {

    /** The state of the project's claim on the name. */
    public enum ClaimState {
        /** A deploy or a move to the project is under way. */
        ARRIVING,
        DEPLOYED,
        /** The project keeps the name until it is purged. */
        REMOVED
    }

    public String project() {
        return tenancy.project();
    }
}
