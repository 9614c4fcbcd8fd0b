package io.lazuli.certs.acme;

import io.lazuli.kernel.NodeWarnings;
import io.lazuli.net.certificate.Certificates;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Warns of orders that fail, of the records that they lack, and of wildcards that no node orders. One thread. */
final class AcmeWarnings {

    /** A node with a DNS hook would have begun a due order long before so many checks have found none under way. */
    static final int MAX_IDLE_CHECKS = 15;

    private static final int MAX_NAMED_HOSTS = 3;

    private final NodeWarnings warnings;
    private final boolean hasDnsHook;
    private final DnsCheck dns;
    private long lastWildcardOrderMillis;
    private int idleChecks;

    AcmeWarnings(NodeWarnings warnings, boolean hasDnsHook, DnsCheck dns) {
        this.warnings = warnings;
        this.hasDnsHook = hasDnsHook;
        this.dns = dns;
    }

    /** @param unreadable why stored certificates cannot be used, by their hosts */
    void check(AcmeState state, WantedHosts names, Map<String, String> unreadable, long nowMillis) {
        Set<String> wanted = names.toOrder(state, nowMillis);
        SortedMap<String, String> problems = new TreeMap<>();
        for (String host : wanted) {
            if (!state.of(host).error().isEmpty()) {
                problems.put(host, state.of(host).error());
            } else if (!names.hasRoomFor(host, state)) {
                problems.put(host, "a cloud orders for at most " + AcmeState.MAX_HOSTS + " hosts");
            }
        }
        SortedMap<String, String> records = new TreeMap<>();
        problems.keySet().forEach(host -> dns.missingRecord(host).ifPresent(record -> records.put(host, record)));
        show("acme-dns", "DNS does not seem to lead to this cloud, and ACME has given no new certificate for ",
                records.keySet().stream().map(host -> described(host, problems.get(host))).toList(),
                "make the DNS record " + named(records.values().stream().distinct().toList())
                        + " (behind NAT or a load balancer, with the public address); until then the cloud tries at most hourly");
        problems.keySet().removeAll(records.keySet());
        unreadable.forEach((host, reason) ->
                problems.merge(host, "its stored certificate cannot be used: " + reason, (one, other) -> other + ", " + one));
        // The doctor takes what follows the first semicolon for the remedy.
        Map<Boolean, List<String>> byWildcard = problems.keySet().stream().collect(Collectors.partitioningBy(
                Certificates::isWildcard,
                Collectors.mapping(host -> described(host, problems.get(host)), Collectors.toList())));
        show("acme", "ACME has given no new certificate for ", byWildcard.get(false),
                "the cloud tries again, and port 80 of each host must lead to the gateway");
        show("acme-wildcards", "ACME has given no new certificate for ", byWildcard.get(true),
                "the cloud tries again, and the record that lazuli.tls.acme.dns-hook sets must reach all name servers within"
                        + " dns-propagation-delay");
        show("acme-dns-hook", "no node orders a certificate by ACME for ", unattended(state, wanted, nowMillis),
                "set lazuli.tls.acme.dns-hook in the file of a running edge node, or add one to lazuli.tls.certificates");
    }

    /** A node does not know the others' settings. It sees only that none of them takes an order. */
    private List<String> unattended(AcmeState state, Set<String> wanted, long nowMillis) {
        List<String> wildcards = wanted.stream().filter(Certificates::isWildcard).filter(state::hasRoomFor).sorted().toList();
        List<String> due = wildcards.stream().filter(host -> state.of(host).dueMillis() <= nowMillis).toList();
        long askedMillis = wildcards.stream().mapToLong(host -> state.of(host).askedMillis()).max().orElse(0);
        if (hasDnsHook || due.isEmpty() || askedMillis != lastWildcardOrderMillis) {
            idleChecks = 0;
        } else if (!state.isOrdering(nowMillis) && idleChecks < MAX_IDLE_CHECKS) {
            idleChecks++;
        }
        lastWildcardOrderMillis = askedMillis;
        return idleChecks < MAX_IDLE_CHECKS ? List.of() : due;
    }

    private void show(String cause, String problem, List<String> hosts, String remedy) {
        if (hosts.isEmpty()) {
            warnings.clear(cause);
        } else {
            warnings.raise(cause, problem + named(hosts) + "; " + remedy, NodeWarnings.Scope.CLOUD);
        }
    }

    private static String described(String host, String problem) {
        return host + " (" + problem.replace("; ", ", ") + ")";
    }

    private static String named(List<String> all) {
        return all.stream().limit(MAX_NAMED_HOSTS).collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMED_HOSTS ? " and " + (all.size() - MAX_NAMED_HOSTS) + " more" : "");
    }
}
