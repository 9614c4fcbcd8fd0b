package io.lazuli.service.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the code of one project may reach, and who else may reach it.
 *
 * @param egress the only outside destinations that it may reach, which may be none; empty if it is not limited
 * @param opened are reached even if they are closed or beyond {@code egress}. One on the node's loopback is a single TCP port of
 *     a single IPv4 address
 */
public record ProjectNetwork(Optional<List<Destination>> egress, List<Destination> opened, List<SharedPort> shared) {

    /** Of a new project. */
    public static final ProjectNetwork DEFAULT = new ProjectNetwork(Optional.empty(), List.of(), List.of());
    /** It reaches only its own roles and the cloud's services. */
    public static final ProjectNetwork OFFLINE = new ProjectNetwork(Optional.of(List.of()), List.of(), List.of());

    /** A private port that the code of another project may reach. Port 80 of a web role is its HTTP. */
    public record SharedPort(String deployment, String role, int port, String withProject) {}

    public ProjectNetwork {
        egress = egress.map(List::copyOf);
        opened = List.copyOf(opened);
        shared = List.copyOf(shared);
    }

    /** Whether its egress is {@code none}. Its code then looks up no outside name. */
    public boolean isOffline() {
        return egress.filter(List::isEmpty).isPresent();
    }

    /** Whether both have the same egress and opened destinations, in any order. */
    public boolean hasLimitsOf(ProjectNetwork other) {
        return egress.map(Set::copyOf).equals(other.egress.map(Set::copyOf))
                && Set.copyOf(opened).equals(Set.copyOf(other.opened));
    }

    public ProjectNetwork withEgress(Optional<List<Destination>> other) {
        return new ProjectNetwork(other, opened, shared);
    }

    public ProjectNetwork withOpened(List<Destination> others) {
        return new ProjectNetwork(egress, others, shared);
    }

    public ProjectNetwork withShared(List<SharedPort> others) {
        return new ProjectNetwork(egress, opened, others);
    }
}
