package io.lazuli.fabric.api;

import io.lazuli.spec.instance.Tenancy;
import java.util.List;

/**
 * A deployment as its project's.
 *
 * @param instances that count towards the quota, as does {@code memoryMib}
 * @param runsInNode whether a role has {@code isolation = node}
 * @param needsNetwork whether its current, next or staged version has {@code ports}, {@code private} or
 *     {@code client-networks} in a role that is no image. Its project must keep its own network then
 * @param publicPorts what these versions publish, in ascending order. The cloud's range must keep them
 * @param needsSandbox whether one of these versions has a volume outside its package
 * @param volumes that these versions want
 * @param hasImage whether one of them has an image, for which the rules of its project hold in any case
 */
public record Holding(
        String name, Tenancy tenancy, ClaimState standing, int instances, long memoryMib, boolean runsInNode,
        boolean needsNetwork, List<Integer> publicPorts, boolean needsSandbox, List<VolumeShare> volumes, boolean hasImage) {

    public Holding {
        // A node of an earlier version sends none.
        publicPorts = publicPorts == null ? List.of() : List.copyOf(publicPorts);
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
    }

    public Holding(String name, Tenancy tenancy, ClaimState standing, int instances, long memoryMib, boolean runsInNode) {
        this(name, tenancy, standing, instances, memoryMib, runsInNode, false, List.of(), false, List.of(), false);
    }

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
