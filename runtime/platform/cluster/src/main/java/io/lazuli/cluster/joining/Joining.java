package io.lazuli.cluster.joining;

import io.lazuli.kernel.HostPort;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Decides how a node becomes a member: whom it asks, and whether it founds a cloud, that is, begins an empty store.
 *
 * <p>A cloud is founded once: by a node without data that has nobody to ask, or because a person said so. A node without
 * data that knows of others waits for them, however long it takes, since they may hold what was acknowledged.
 *
 * <p>A node that knows of others asks them until one answers. After a stop of the whole cloud nobody does; then the leader of
 * the store's group 0 forms the cluster ({@link io.lazuli.cluster.membership.Entering}).
 *
 * @param seeds whom to ask; this node alone if it forms the cluster at once
 * @param founds whether this node begins an empty store
 * @param forms whether this node forms the cluster after a while if the others cannot, as a person said
 */
public record Joining(List<HostPort> seeds, boolean founds, boolean forms) {

    public Joining {
        seeds = List.copyOf(seeds);
    }

    Joining(List<HostPort> seeds, boolean founds) {
        this(seeds, founds, false);
    }

    /** What the person or program that starts the node has told it. */
    public enum Order {
        NONE,
        /** Form the cluster if there is none; found a cloud only if this node has no data and never met others. */
        FORM,
        /** Found a new cloud whoever is known. */
        FOUND
    }

    /**
     * @param hasData whether this node holds replicas
     * @param named given with this very start, or known to be running
     * @param configured asked as well, running or not
     * @param remembered members met before, this node among them
     */
    public static Joining decide(
            HostPort self, Order order, boolean hasData, Collection<HostPort> named, Collection<HostPort> configured,
            Collection<HostPort> remembered) {
        TreeSet<HostPort> others = new TreeSet<>(named);
        others.addAll(configured);
        others.addAll(remembered);
        others.remove(self);
        boolean metOthers = remembered.stream().anyMatch(member -> !member.equals(self));
        boolean first = order == Order.FORM && !hasData && named.stream().allMatch(self::equals);
        if (order == Order.FOUND || first || others.isEmpty()) {
            boolean founds = !hasData && (order == Order.FOUND || !metOthers);
            return new Joining(List.of(self), founds);
        }
        // Whoever leads the store may be forming the cluster right now, and there must not be two.
        return new Joining(List.copyOf(others), false, order == Order.FORM && hasData);
    }

    /**
     * A node that knows no member, but shares its groups with other voters, has lost its memory of them. It asks those and
     * forms no
     * cluster beside theirs.
     */
    public Joining orAsking(HostPort self, List<HostPort> voters) {
        return seeds.equals(List.of(self)) && !voters.isEmpty() ? new Joining(voters, false) : this;
    }

    /**
     * How a node joins again that left the cluster without being told to. It founds nothing: what it began is on its disk.
     *
     * @param named given when the process started
     */
    public static Joining again(HostPort self, Collection<HostPort> named, Collection<HostPort> configured,
            Collection<HostPort> remembered) {
        return decide(self, Order.NONE, true, named, configured, remembered);
    }
}
