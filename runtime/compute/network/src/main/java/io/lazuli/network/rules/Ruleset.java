package io.lazuli.network.rules;

import io.lazuli.kernel.AddressRange;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.ProjectNetwork;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The packet filter of a router, for {@code nft}. It judges every packet of a sandbox, so a change also cuts open connections.
 *
 * <p>Without root a transaction must fit into a socket's buffer, which is 208 KiB by default. So a chain is named after its
 * rules and never changes. New chains are added first, and one small transaction then switches to them.
 *
 * @param chains the rules of those chains by their names; each comes after those that it names
 * @param services with {@code projects} the elements of the maps that lead each sandbox to its chains
 * @param unlimited the mark of the cloud's only project, or nothing
 */
public record Ruleset(SequencedMap<String, List<String>> chains, List<String> services, List<String> projects,
        List<String> unlimited) {

    /** Of a router that has run {@link #base}. */
    public static final Ruleset EMPTY = new Ruleset(new LinkedHashMap<>(), List.of(), List.of(), List.of());

    /** slirp4netns keeps a UDP socket for 240 s after its last packet, so the flow must count for as long. */
    public static final List<String> FLOW_TIMEOUTS =
            List.of("netfilter/nf_conntrack_udp_timeout=240", "netfilter/nf_conntrack_udp_timeout_stream=240");

    /**
     * Of all sandboxes together. Each takes one of the machine's 28,232 ephemeral ports, which the node needs too. One half holds
     * the guaranteed flows of the projects, and they share the other.
     */
    private static final int MAX_UDP_FLOWS = 16_384;
    /** For each protocol. It is fixed, because the kernel forgets the flows that it has counted when a limit changes. */
    private static final int GUARANTEED_FLOWS_PER_PROJECT = 1_024;
    private static final int MAX_RULES_PER_TRANSACTION = 200;

    /**
     * No owner can open the ranges in {@code forward}, because slirp4netns would take them to the machine itself.
     *
     * <p>{@code ct count} also counts the flow that it judges, for a moment even a refused one. So {@code admit} comes after the
     * project's rules. It skips confirmed flows, because one without an answer stays "new". A count can lose a flow that further
     * counts delay, so the limit that protects other projects is the last on each path.
     */
    private static final String BASE = """
            table inet lazuli {
              set flows { type iface_index . inet_proto; size 65535; flags dynamic; }
              set project_flows { type mark . inet_proto; size 65535; flags dynamic; }
              set unlimited { type mark; }
              chain refuse {
                meta l4proto tcp reject with tcp reset
                reject with icmpx type admin-prohibited
              }
              chain to_node {
                meta nfproto ipv4 meta l4proto tcp notrack tproxy ip to $ROUTER:$PORT meta mark set 1 accept
                $TPROXY_6
              }
              map services { type ifname : verdict; }
              map projects { type ifname : verdict; }
              chain prerouting {
                type filter hook prerouting priority raw
                iifname { "lo", "$UPLINK" } accept
                ip saddr != $RANGE drop
                ip6 saddr != $RANGE_6 drop
                fib saddr . iif oif missing drop
                ip daddr $NAMES goto to_node
                ip daddr $ROUTER tcp dport 53 goto to_node
                ip daddr $ROUTER notrack accept
                ip daddr $DOCKER_DNS udp dport 53 notrack accept
                iifname vmap @services
              }
              chain input {
                type filter hook input priority filter; policy drop
                meta mark 1 accept
                iifname "$UPLINK" icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept
                iifname "$UPLINK" drop
                ip daddr { $ROUTER, $DOCKER_DNS } udp dport 53 accept
                goto refuse
              }
              chain output {
                type filter hook output priority raw
                notrack
              }
              chain forward {
                type filter hook forward priority filter; policy drop
                iifname "$UPLINK" oifname != "$UPLINK" ct state established,related accept
                iifname "$UPLINK" drop
                oifname != "$UPLINK" goto refuse
                ip daddr $RANGE goto refuse
                ip daddr { 0.0.0.0/8, 127.0.0.0/8, 224.0.0.0/4, 255.255.255.255 } goto refuse
                ip6 daddr { ::/96, ::ffff:0:0/96, fd00::/64, $RANGE_6, fe80::/10, ff00::/8 } goto refuse
                ct state invalid drop
                iifname vmap @projects
                goto refuse
              }
              chain only_project {
                meta mark @unlimited meta l4proto udp ct count over $UDP_FLOWS goto refuse
              }
              chain shared {
                meta l4proto udp ct count over $HALF_UDP meta mark != @unlimited goto refuse
                meta l4proto != udp ct count over $SHARED meta mark != @unlimited goto refuse
                goto only_project
              }
              chain admit {
                type filter hook forward priority filter + 1
                ct state != new accept
                ct status confirmed accept
                add @flows { iif . meta l4proto ct count over $FLOWS } goto refuse
                add @project_flows { meta mark . meta l4proto ct count over $GUARANTEED } goto shared
                meta l4proto udp ct count over $HALF_UDP goto refuse
                goto only_project
              }
              chain postrouting {
                type nat hook postrouting priority srcnat
                oifname "$UPLINK" masquerade
              }
            }
            """;

    /**
     * What one sandbox may reach.
     *
     * @param services the node serves these
     */
    public record Member(int number, String projectName, Set<InetSocketAddress> services, ProjectNetwork project) {}

    /**
     * The rules that never change. With them alone no sandbox reaches anything outside.
     *
     * @param maxFlows of each sandbox, through the way out
     * @param maxSharedConnections of all projects together, beyond their guaranteed ones
     */
    public static String base(AddressPlan plan, int maxFlows, int maxSharedConnections) {
        return BASE.replace("$TPROXY_6", !plan.ipv6() ? "" : "meta nfproto ipv6 meta l4proto tcp notrack tproxy ip6 to ["
                        + plan.router6().getHostAddress() + "]:$PORT meta mark set 1 accept")
                .replace("$ROUTER", plan.router().getHostAddress()).replace("$PORT", Integer.toString(AddressPlan.LISTENER_PORT))
                .replace("$DOCKER_DNS", AddressPlan.DOCKER_DNS.getHostAddress())
                .replace("$UPLINK", AddressPlan.UPLINK_DEVICE).replace("$NAMES", plan.names().text())
                .replace("$RANGE_6", AddressPlan.RANGE_6.text()).replace("$RANGE", plan.range().text())
                .replace("$GUARANTEED", Integer.toString(GUARANTEED_FLOWS_PER_PROJECT))
                .replace("$HALF_UDP", Integer.toString(MAX_UDP_FLOWS / 2))
                .replace("$SHARED", Integer.toString(maxSharedConnections))
                .replace("$FLOWS", Integer.toString(maxFlows)).replace("$UDP_FLOWS", Integer.toString(MAX_UDP_FLOWS));
    }

    /**
     * The rules for these sandboxes.
     *
     * @param closed to all projects that have not got them opened
     * @param onlyProject is empty if the cloud has several
     */
    public static Ruleset of(List<Member> members, Collection<Destination> closed, Optional<String> onlyProject) {
        SequencedMap<String, List<String>> chains = new LinkedHashMap<>();
        String ofClosed = add(chains, rules(closed.stream(), "goto refuse"));
        List<String> services = elements(members, member -> add(chains, member.services().stream()
                .map(service -> match(AddressRange.of(service.getAddress())) + " tcp dport " + service.getPort()
                        + " goto to_node").sorted()));
        List<String> projects = elements(members, member -> add(chains, Stream.of(
                Stream.of("meta mark set " + markOf(member.projectName())),
                rules(member.project().opened().stream(), "accept"), Stream.of("jump " + ofClosed),
                member.project().egress().map(listed -> rules(listed.stream(), "accept")).orElse(Stream.of("accept")))
                .flatMap(Function.identity())));
        return new Ruleset(chains, services, projects, onlyProject.map(Ruleset::markOf).stream().toList());
    }

    /** It follows from the name, so a project's flows still count after its last sandbox has gone. */
    private static String markOf(String project) {
        return Integer.toString(AddressPlan.numberOf(project));
    }

    /** The scripts that lead from another ruleset to this one. They may be repeated after one has failed. */
    public List<String> transactionsAfter(Ruleset before) {
        if (equals(before)) {
            return List.of();
        }
        List<String> additions = new ArrayList<>();
        chains.forEach((name, rules) -> {
            if (!before.chains.containsKey(name)) {
                additions.add("add chain inet lazuli " + name + "\nflush chain inet lazuli " + name + "\n");
                rules.forEach(rule -> additions.add("add rule inet lazuli " + name + " " + rule + "\n"));
            }
        });
        String dispatch = replace("map", "services", before.services, services)
                + replace("map", "projects", before.projects, projects)
                + replace("set", "unlimited", before.unlimited, unlimited);
        additions.add(dispatch + before.chains.reversed().keySet().stream().filter(name -> !chains.containsKey(name))
                .map(name -> "add chain inet lazuli " + name + "\ndelete chain inet lazuli " + name + "\n")
                .collect(Collectors.joining()));
        return IntStream.iterate(0, from -> from < additions.size(), from -> from + MAX_RULES_PER_TRANSACTION)
                .mapToObj(from -> additions.subList(from, Math.min(additions.size(), from + MAX_RULES_PER_TRANSACTION)))
                .map(lines -> String.join("", lines)).toList();
    }

    /** After any removal {@code nft} waits some 25 ms for the kernel, so a start only adds. */
    private static String replace(String kind, String name, List<String> before, List<String> after) {
        return (after.containsAll(before) ? "" : "flush " + kind + " inet lazuli " + name + "\n")
                + (after.isEmpty() ? "" : "add element inet lazuli " + name + " { " + String.join(", ", after) + " }\n");
    }

    private static List<String> elements(List<Member> members, Function<Member, String> chainOf) {
        return members.stream().map(member -> '"' + AddressPlan.device(member.number()) + "\" : jump " + chainOf.apply(member))
                .toList();
    }

    private static String add(Map<String, List<String>> chains, Stream<String> rules) {
        List<String> all = rules.toList();
        String name = "c" + UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
        chains.putIfAbsent(name, all);
        return name;
    }

    private static Stream<String> rules(Stream<Destination> destinations, String verdict) {
        return destinations.flatMap(one -> (one.ports().equals(PortRange.ALL) ? Stream.of("")
                : Stream.of(" tcp dport " + one.ports(), " udp dport " + one.ports()))
                .map(ports -> match(one.addresses()) + ports + " " + verdict)).distinct().sorted();
    }

    private static String match(AddressRange addresses) {
        return (addresses.addressBytes() == Integer.BYTES ? "ip" : "ip6") + " daddr " + addresses.text();
    }
}
