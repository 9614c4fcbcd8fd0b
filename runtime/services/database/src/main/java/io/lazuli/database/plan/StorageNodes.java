package io.lazuli.database.plan;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a supervisor's node knows of the storage nodes. It decides when and where something happens, never whether that is safe.
 *
 * @param known the names of all, also of those that are away
 * @param reachable those that are reachable members of the cluster
 * @param sites what the reachable ones have told
 */
public record StorageNodes(Set<String> known, Set<String> reachable, List<Site> sites) {

    /**
     * A node as a place for copies.
     *
     * @param extensions the names of those that are installed, by the major version
     */
    public record Site(Report.Host host, String faultDomain, List<Integer> majorVersions, int copies, int primaries,
            Map<Integer, List<String>> extensions) {

        /** Those of the database that are not installed here. */
        List<String> missingExtensions(Definition definition) {
            List<String> installed = extensions.getOrDefault(definition.majorVersion(), List.of());
            return definition.options().extensions().stream().filter(name -> !installed.contains(name)).toList();
        }

        /** Whether it takes a copy of the database now. */
        boolean isOpenTo(Definition definition) {
            return majorVersions.contains(definition.majorVersion()) && host.intent() == Report.Intent.STAYS
                    && host.room() == DiskPressure.AMPLE && !definition.nodes().retired().contains(host.node());
        }
    }
}
