package io.lazuli.cluster.joining;

import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.TimeMemory;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * How one life of a node comes to its cloud.
 *
 * @param own the node's cluster address
 * @param waiting what the node says while it has no data and is not among those that may have them
 * @param stableAfterMillis for how long a silent member may be unreachable before it is removed
 */
public record Arrival(HostPort own, Joining joining, NodeDirectory directory, Optional<String> waiting, long stableAfterMillis) {

    /** @param named the nodes to join that have a name for people */
    public static Arrival of(HostPort own, Joining joining, NodeDirectory directory, boolean storage, List<JoinTarget> named,
            long stableAfterMillis) {
        List<HostPort> others = joining.seeds().stream().filter(seed -> !seed.equals(own)).toList();
        Optional<String> waiting = storage && !directory.hasReplicas() && !joining.founds() && !others.isEmpty()
                ? Optional.of(JoinTarget.waiting(directory.id().value(), others, named))
                : Optional.empty();
        return new Arrival(own, joining, directory, waiting, stableAfterMillis);
    }

    /** See {@link Joining#orAsking}. */
    public Arrival orAsking(List<HostPort> likelyMembers) {
        return new Arrival(own, joining.orAsking(own, likelyMembers), directory, waiting, stableAfterMillis);
    }

    /** The cluster addresses of the other nodes that this one knows now. It reads a file. */
    public Set<HostPort> others() {
        Set<HostPort> others = new TreeSet<>(directory.members());
        others.addAll(joining.seeds());
        others.remove(own);
        return others;
    }

    /**
     * Who founds a cloud knows that nothing in it has ended yet. Who comes to one, or has data of a version without such a
     * memory, knows nothing.
     */
    public TimeMemory timeMemory(long nowMillis) {
        boolean founds = joining.seeds().equals(List.of(own)) && !Files.exists(directory.store());
        return directory.time().orElseGet(() -> founds ? TimeMemory.ofFounder(nowMillis) : TimeMemory.unknown(nowMillis));
    }
}
