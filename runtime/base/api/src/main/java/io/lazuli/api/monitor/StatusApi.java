package io.lazuli.api.monitor;

import io.lazuli.api.Answer;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Feed;
import io.lazuli.api.Filtered;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state of the cloud as a whole. */
public final class StatusApi {

    public static final Endpoint<Empty, Readiness> READY = Endpoint.get(
            "/ready", Permission.READ, Empty.class, Readiness.class,
            "Tells whether storage, fabric and front ends can serve").answering(200, 503).on(Target.ANY);
    public static final Endpoint<Empty, Status> STATUS = Endpoint.get(
            "/status", Permission.READ, Empty.class, Status.class, "Shows the nodes and the Raft groups").on(Target.ANY);

    public static final Feed<Status> STATUS_FEED = new Feed<>("status", Status.class, true);
    public static final Feed<Load> LOAD_FEED = new Feed<>("load", Load.class, false);

    private StatusApi() {}

    /**
     * @param serves true where only copies of the data are missing
     * @param reasons what is missing, one line each; null if ready
     */
    public record Readiness(boolean ready, @Omittable Boolean serves, @Omittable List<String> reasons)
            implements Filtered.WithoutOwners<Readiness> {

        public static Readiness of(boolean ready, boolean serves, List<String> reasons) {
            return ready ? new Readiness(true, null, null) : new Readiness(false, serves ? true : null, reasons);
        }

        public Answer<Readiness> answer() {
            return new Answer<>(ready ? 200 : 503, this);
        }

        @Override
        public Readiness visibleIn(View view) {
            return view.seesCloud() || ready ? this : new Readiness(false, serves, List.of("a reader of the cloud can see why"));
        }
    }

    /**
     * @param mode {@code development} or {@code production}
     * @param problems what is wrong with the copies of the data and what to do, a sentence each
     * @param placement a few seconds old at most, and without the concerns that problems or warnings name
     * @param links null unless a node that seems to be missing is heard, or a link is broken
     * @param publicUrls of {@link PublicAddresses}; null if the cloud has none
     * @param virtualIp null unless the cloud has one
     */
    public record Status(
            String cloud, String mode, boolean ready, List<Node> nodes, List<Group> groups, List<String> problems,
            @Omittable Placement placement, @Omittable Links links, @Omittable Map<String, String> publicUrls,
            @Omittable VirtualIp virtualIp)
            implements Filtered.WithoutOwners<Status> {

        public Status(String cloud, String mode, boolean ready, List<Node> nodes, List<Group> groups, List<String> problems,
                Placement placement, Links links) {
            this(cloud, mode, ready, nodes, groups, problems, placement, links, null, null);
        }

        public Status(String cloud, String mode, boolean ready, List<Node> nodes, List<Group> groups, List<String> problems,
                Placement placement) {
            this(cloud, mode, ready, nodes, groups, problems, placement, null);
        }

        public Status with(VirtualIp address) {
            return new Status(cloud, mode, ready, nodes, groups, problems, placement, links, publicUrls, address);
        }

        public Status with(PublicAddresses addresses) {
            return new Status(cloud, mode, ready, nodes, groups, problems, placement, links,
                    addresses.urls().isEmpty() ? null : addresses.urls(), virtualIp);
        }

        public PublicAddresses publicAddresses() {
            return publicUrls == null ? PublicAddresses.NONE : new PublicAddresses(publicUrls);
        }

        public Links linksOrNone() {
            return links == null ? Links.NONE : links;
        }

        /** A team learns where its clients can connect, and nothing else of the machines. */
        @Override
        public Status visibleIn(View view) {
            return view.seesCloud() ? this : new Status(cloud, mode, ready,
                    nodes.stream().filter(node -> node.roles().contains(Node.EDGE)).map(Node::forClients).toList(),
                    List.of(), List.of(), null).with(publicAddresses());
        }
    }

    /** @param holders the edge nodes that are up and have the address on their machines; one if all is well */
    public record VirtualIp(String address, List<String> holders) {

        /** Of the diagnosis. An edge node answers with a {@link Share}. */
        public static final String TOPIC = "virtual-ip";

        /** @param held the virtual address that the node holds, or empty. Nodes differ while the address is being changed */
        public record Share(String held) {}

        /** What is wrong and what to do, unless exactly one node holds it. */
        public Optional<String> problem() {
            return switch (holders.size()) {
                case 1 -> Optional.empty();
                case 0 -> Optional.of("no node that is up holds the virtual address " + address
                        + "; see 'journalctl -u lazuli-edge' on the edge machines");
                default -> Optional.of(String.join(" and ", holders) + " hold the virtual address " + address
                        + " at the same time; let VRRP, which is IP protocol 112, pass between the edge machines");
            };
        }
    }

    /**
     * @param pid 0 if unknown, so also {@code startedAtMillis}
     * @param state {@code up, joining, leaving, unreachable, down}; {@code waiting} for the asked node while it is no member
     * @param endpoints URL or {@code host:port} by {@code blob, queue, table, admin, console, gateway, cluster, raft}
     * @param room null unless it is a compute node that has told it
     */
    public record Node(
            String id, long pid, String state, List<String> roles, String faultDomain, long startedAtMillis,
            Map<String, String> endpoints, List<String> warnings, @Omittable Room room) {

        private static final String EDGE = "edge";

        /** The address of a port between nodes has no scheme. */
        private Node forClients() {
            Map<String, String> open = new TreeMap<>(endpoints);
            open.values().removeIf(address -> !address.contains("://"));
            return new Node(id, 0, state, List.of(EDGE), "", 0, open, List.of(), null);
        }
    }

    /**
     * What a compute node offers to roles, and what its instances use. CPU is in thousandths of a core.
     *
     * @param limitProblem which limits of its instances the kernel does not enforce, and why; null if it enforces all
     */
    public record Room(
            long memoryBytes, int cpuMillicores, long usedMemoryBytes, int usedCpuMillicores, @Omittable String limitProblem) {}

    /** One Raft group of the store. */
    public record Group(int group, @Nullable String leader, long term, long appliedIndex, List<Replica> replicas) {}

    /** @param lagEntries entries behind the leader, -1 if unknown */
    public record Replica(String node, String address, boolean alive, long lagEntries) {}

    /**
     * Rates need two samples, so the first event has none.
     *
     * @param instances their number by state
     */
    public record Load(
            List<NodeLoad> nodes, @Omittable Traffic storage, @Omittable Traffic web,
            @Omittable Map<String, Integer> instances) implements Filtered.WithoutOwners<Load> {

        /** All its figures add up several projects. */
        @Override
        public Load visibleIn(View view) {
            return view.seesCloud() ? this : new Load(List.of(), null, null, null);
        }
    }

    /** @param cpu the share of all cores, from 0 to 1 */
    public record NodeLoad(
            String id, int cores, long heapBytes, long maxHeapBytes, long diskFreeBytes, long diskTotalBytes,
            @Omittable Double cpu, @Omittable Traffic storage, @Omittable Traffic web) {}

    /** Without requests there are no percentiles. */
    public record Traffic(
            double requestsPerSecond, double errorsPerSecond, @Omittable Double p50Millis, @Omittable Double p99Millis) {}
}
