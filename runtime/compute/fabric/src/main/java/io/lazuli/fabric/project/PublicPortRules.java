package io.lazuli.fabric.project;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.service.network.PortRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A project may publish the ports that are granted to it, and those that are open to all unless another project has their grant.
 * Pure. A refusal is a {@link FabricException}.
 */
public final class PublicPortRules {

    /** Of all projects together. Each takes up to 14 bytes of their one document. */
    static final int MAX_GRANTED_RANGES = 1_000;

    private PublicPortRules() {}

    /** Why the project may not publish the port, with the remedy. It is empty if it may. */
    public static Optional<String> refusal(ProjectTable table, String project, int port) {
        Optional<String> other = otherGrantee(table, project, port);
        if (other.isPresent()) {
            return other.map(grantee -> "it is granted to project '" + grantee + "'; choose another port");
        }
        List<PortRange> granted = table.find(project).map(ProjectEntry::publicPorts).orElse(List.of());
        List<PortRange> open = table.network().publicPorts();
        List<PortRange> allowed = Stream.concat(granted.stream(), open.stream()).toList();
        if (allowed.stream().anyMatch(range -> range.contains(port))) {
            return Optional.empty();
        }
        // A team may read the remedy, so it opens nothing to the others where there are any.
        boolean suggestsGrant = !granted.isEmpty() || (open.isEmpty() && table.listed().size() > 1);
        return Optional.of("the cloud allows " + (allowed.isEmpty() ? "no public ports" : "only " + joined(allowed, ", "))
                + "; an owner of the cloud allows it with 'lazuli network public-ports "
                + (joined(suggestsGrant ? granted : open, " ") + " " + port).strip()
                + (suggestsGrant ? " --project " + project : "") + "'");
    }

    /** The project other than this one that has the grant of the port. */
    public static Optional<String> otherGrantee(ProjectTable table, String project, int port) {
        return others(table, project).filter(entry -> entry.publicPorts().stream().anyMatch(range -> range.contains(port)))
                .map(ProjectEntry::name).findFirst();
    }

    /** Fails unless the entry's grants fit beside those of the table's other projects. */
    static void requireGrantable(ProjectTable table, ProjectEntry entry) {
        others(table, entry.name()).forEach(other -> other.publicPorts().forEach(taken -> {
            if (entry.publicPorts().stream().anyMatch(taken::overlaps)) {
                throw new FabricException(FabricErrorCode.NETWORK_REFUSED, "project '" + other.name() + "' has the grant of "
                        + taken + ", so project '" + entry.name() + "' cannot get any of that; first change that grant");
            }
        }));
        int ofOthers = others(table, entry.name()).mapToInt(other -> other.publicPorts().size()).sum();
        if (ofOthers + entry.publicPorts().size() > MAX_GRANTED_RANGES) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                    "all projects together may have " + MAX_GRANTED_RANGES + " ranges of public ports; remove some first");
        }
    }

    private static Stream<ProjectEntry> others(ProjectTable table, String project) {
        return table.listed().stream().filter(entry -> !entry.name().equals(project));
    }

    private static String joined(List<PortRange> ranges, String separator) {
        return ranges.stream().map(PortRange::toString).collect(Collectors.joining(separator));
    }
}
