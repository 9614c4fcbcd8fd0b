package io.lazuli.certs.acme;

import io.lazuli.api.certs.Entrance.Edge;
import io.lazuli.kernel.ports.DnsRecords;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.client.HostLookup;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Whether hosts lead to this cloud, as this node sees them. Without standard ports it asks nothing, because the cloud does not
 * know where its visitors arrive. One thread refreshes, and any may read.
 */
final class DnsCheck {

    /** The JVM keeps an answer as long. */
    static final long REFRESH_MILLIS = Duration.ofSeconds(30).toMillis();

    private static final int MAX_HOSTS_AT_ONCE = 16;

    /** @param record that the host lacks; empty if it leads to the cloud */
    private record Seen(Optional<String> record, long atMillis) {}

    private final Optional<StandardPorts> ports;
    private final Supplier<List<Edge>> edges;
    private final HostLookup lookup;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    DnsCheck(Optional<StandardPorts> ports, Supplier<List<Edge>> edges, HostLookup lookup) {
        this.ports = ports;
        this.edges = edges;
        this.lookup = lookup;
    }

    /** Looks up some of the hosts, the new ones first, and forgets all others. It blocks for at most the lookup's timeout. */
    void refresh(List<String> hosts, long nowMillis) {
        seen.keySet().retainAll(Set.copyOf(hosts));
        List<String> asked = hosts.stream().filter(host -> isChecked(host) && ageMillis(host, nowMillis) >= REFRESH_MILLIS)
                .sorted(Comparator.<String>comparingLong(host -> ageMillis(host, nowMillis)).reversed())
                .limit(MAX_HOSTS_AT_ONCE).toList();
        if (asked.isEmpty()) {
            return;
        }
        List<Edge> nodes = edges.get();
        List<String> ofNodes = nodes.stream().flatMap(edge -> edge.addresses().stream()).toList();
        Map<String, List<InetAddress>> found = lookup.resolve(Stream.concat(asked.stream(), ofNodes.stream()).toList());
        StandardPorts cloud = ports.orElseThrow();
        List<InetAddress> right =
                Stream.concat(cloud.virtualIp().stream(), ofNodes.stream().flatMap(name -> found.get(name).stream())).toList();
        List<InetAddress> advised = cloud.virtualIp().map(List::of)
                .orElseGet(() -> nodes.stream().flatMap(edge -> found.get(edge.host()).stream()).toList());
        asked.forEach(host -> seen.put(host, new Seen(Collections.disjoint(found.get(host), right)
                ? Optional.of(DnsRecords.of(host, cloud.domain(), advised)) : Optional.empty(), nowMillis)));
    }

    OrderSchedule.Dns of(String host) {
        if (isChecked(host) && !seen.containsKey(host)) {
            return OrderSchedule.Dns.NOT_YET_KNOWN;
        }
        return missingRecord(host).isPresent() ? OrderSchedule.Dns.WRONG : OrderSchedule.Dns.RIGHT;
    }

    /** Empty unless the host looks wrong. */
    Optional<String> missingRecord(String host) {
        return Optional.ofNullable(seen.get(host)).flatMap(Seen::record);
    }

    private boolean isChecked(String host) {
        return ports.isPresent() && !Certificates.isWildcard(host);
    }

    private long ageMillis(String host, long nowMillis) {
        return seen.containsKey(host) ? Math.abs(nowMillis - seen.get(host).atMillis()) : Long.MAX_VALUE;
    }
}
