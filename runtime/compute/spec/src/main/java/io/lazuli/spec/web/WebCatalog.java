package io.lazuli.spec.web;

import io.lazuli.kernel.NodeId;
import java.util.List;
import java.util.Set;

/**
 * What the controller has to tell all gateways. It reaches them through the node agents, which keep it while no controller runs.
 *
 * @param version grows with each change within the controller's epoch
 * @param roles all web roles of the cloud, those of older deployments first
 * @param drainedNodes that a person has drained
 * @param callableRoles for the nodes themselves
 * @param keptPackages the digests of packages that may be needed at any moment, although no instance uses them now
 */
public record WebCatalog(
        long controllerEpoch, long version, List<WebRoleInfo> roles, Set<NodeId> drainedNodes, List<CallableRole> callableRoles,
        Set<String> keptPackages) {

    /** Until a controller has been heard. It also stands in a message that leaves its catalog out. */
    public static final WebCatalog UNKNOWN = new WebCatalog(0, 0, List.of(), Set.of());

    public WebCatalog {
        roles = List.copyOf(roles);
        drainedNodes = Set.copyOf(drainedNodes);
        callableRoles = List.copyOf(callableRoles);
        keptPackages = Set.copyOf(keptPackages);
    }

    public WebCatalog(long controllerEpoch, long version, List<WebRoleInfo> roles, Set<NodeId> drainedNodes) {
        this(controllerEpoch, version, roles, drainedNodes, List.of(), Set.of());
    }

    public CatalogId id() {
        return new CatalogId(controllerEpoch, version);
    }

    public boolean isNewerThan(WebCatalog other) {
        return id().isNewerThan(other.id());
    }

    /** This one if it says the same, otherwise its next version. */
    public WebCatalog with(
            long epoch, List<WebRoleInfo> currentRoles, Set<NodeId> drained, List<CallableRole> callable, Set<String> kept) {
        boolean same = epoch == controllerEpoch && roles.equals(currentRoles) && drainedNodes.equals(drained)
                && callableRoles.equals(callable) && keptPackages.equals(kept);
        return same ? this : new WebCatalog(epoch, version + 1, currentRoles, drained, callable, kept);
    }
}
