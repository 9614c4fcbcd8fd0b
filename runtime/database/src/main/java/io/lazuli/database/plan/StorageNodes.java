package io.lazuli.database.plan;

import java.util.List;
import java.util.Set;

/**
 * What a supervisor's node knows of the storage nodes. It decides when and where something happens, never whether that is safe.
 *
 * @param known the names of all, also of those that are away
 * @param reachable those that are reachable members of the cluster
 * @param sites what the reachable ones have told
 */
public record StorageNodes(Set<String> known, Set<String> reachable, List<Site> sites) {

    /** A node as a place for copies. */
    public record Site(Report.Host host, String faultDomain, List<Integer> majorVersions, int copies, int primaries) {}
}
