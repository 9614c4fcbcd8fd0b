package io.lazuli.network.rules;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands of {@code ip} and the kernel's settings for a router and its sandboxes. */
public record RouteScripts(AddressPlan plan) {

    /** No packet leaves the machine as it is, and large ones cost slirp4netns less. */
    public static final int MTU_BYTES = 65_520;

    /**
     * A new namespace copies the machine's settings for IPv4, so these must not be left to it. Packets for the cloud's services
     * have loopback addresses on the link, and {@link Ruleset} checks sources.
     */
    private static final List<String> LOOPBACK_ON_LINKS = List.of("ipv4/conf/all/route_localnet=1",
            "ipv4/conf/all/accept_local=1", "ipv4/conf/all/rp_filter=0", "ipv4/conf/default/rp_filter=0");

    public List<String> routerSettings() {
        return join(join(LOOPBACK_ON_LINKS, List.of("ipv4/ip_forward=1", "ipv4/conf/default/forwarding=1")),
                ipv6("ipv6/conf/all/forwarding=1", "ipv6/conf/default/accept_dad=0"));
    }

    /** Marked packets go to the router's listener, whatever their destination. */
    public List<String> router(InetAddress own) {
        return List.of("link set lo up", "address add " + own.getHostAddress() + " dev lo",
                "route add local default dev lo table 100", "rule add fwmark 1 lookup 100");
    }

    /** slirp4netns sets up IPv4 by itself. Its network for IPv6 is fixed. */
    public List<String> uplink() {
        return ipv6("address add fd00::100/64 dev " + AddressPlan.UPLINK_DEVICE + " nodad",
                "route replace ::/0 via fd00::2 dev " + AddressPlan.UPLINK_DEVICE);
    }

    /**
     * The router's side of a new sandbox. Both ends have the same hardware address, so they need no ARP.
     *
     * @param random makes that address, from which libraries derive ids
     */
    public List<String> link(int number, String namespacePath, RandomGenerator random) {
        byte[] tail = new byte[Integer.BYTES + 1];
        random.nextBytes(tail);
        String device = AddressPlan.device(number);
        String end = " address 02:" + HexFormat.ofDelimiter(":").formatHex(tail) + " mtu " + MTU_BYTES;
        return join(List.of("link add " + device + end + " type veth peer name eth0" + end + " netns " + namespacePath,
                "link set " + device + " arp off up", "route add " + plan.sandbox(number).getHostAddress() + " dev " + device),
                ipv6("route add " + plan.sandbox6(number).getHostAddress() + " dev " + device));
    }

    public List<String> sandboxSettings() {
        return join(LOOPBACK_ON_LINKS, List.of("ipv4/ip_unprivileged_port_start=0"));
    }

    /** What has a local source stays inside: the answers of its own servers, and the connections that the node makes. */
    public List<String> sandbox(int number) {
        String own = plan.sandbox(number).getHostAddress();
        String callers = plan.caller().getHostAddress() + "/31";
        String toRouter = "route add default via " + plan.router().getHostAddress() + " dev eth0 onlink src " + own;
        return join(List.of("link set lo up", "link set eth0 arp off up", "address add " + own + " dev eth0",
                toRouter, toRouter + " table 100", "route add local " + callers + " dev lo",
                "rule add pref 10 from 127.0.0.0/8 lookup local", "rule add pref 11 from " + callers + " lookup local",
                "rule add pref 100 lookup local", "rule del pref 0 lookup local"),
                ipv6("address add " + plan.sandbox6(number).getHostAddress() + " dev eth0 nodad", "route add ::/0 dev eth0"));
    }

    /** An image also reaches the router's name server at Docker's address, by UDP. */
    public List<String> image(int number) {
        return join(sandbox(number), List.of("rule add pref 50 to " + AddressPlan.DOCKER_DNS.getHostAddress()
                + " ipproto 17 dport " + AddressPlan.DNS_PORT + " lookup 100"));
    }

    /** Replaces the ports of a sandbox's loopback that lead to the router. Its code can still listen on them. */
    public static List<String> steer(Set<InetSocketAddress> before, Set<InetSocketAddress> after) {
        return Stream.concat(rules("add", after, before), rules("del", before, after)).toList();
    }

    /** Keeps those ports from the kernel's own choice. A server that got one could not be reached on its loopback. */
    public static List<String> reserve(Set<InetSocketAddress> steered) {
        return List.of(steered.stream().map(address -> Integer.toString(address.getPort()))
                .collect(Collectors.joining(",", "ipv4/ip_local_reserved_ports=", "\n")));
    }

    private static Stream<String> rules(String verb, Set<InetSocketAddress> these, Set<InetSocketAddress> except) {
        return these.stream().filter(address -> !except.contains(address)).map(address -> "rule " + verb + " pref 50 to "
                + address.getAddress().getHostAddress() + " ipproto 6 dport " + address.getPort() + " lookup 100");
    }

    private List<String> ipv6(String... lines) {
        return plan.ipv6() ? List.of(lines) : List.of();
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
