package io.lazuli.cli.install;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.ConsolePort;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the service {@code lazuli-edge} must know of its machine.
 *
 * @param host where the virtual address leads, and from where VRRP is sent
 * @param listen where the node listens: {@code host}, or the wildcard
 * @param nodePorts those between nodes, which the virtual address never serves
 */
record EdgeMachine(InetAddress host, InetAddress listen, int ingressPort, Optional<InetAddress> virtualIp,
        List<Integer> clientPorts, List<Integer> nodePorts) {

    private static final int PING_TIMEOUT_MILLIS = 1_000;
    private static final String NAT_TRIAL =
            "add table ip lazuli_trial; add chain ip lazuli_trial trial { type nat hook prerouting priority -100; }";

    /** Of a node that does not exist yet. */
    static EdgeMachine of(NodeSpec node, Optional<InetAddress> virtualIp) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("lazuli.node.host", node.host(), "lazuli.node.bind-host", node.bindHost()));
        PortPlan.ports(1, node.portOffset()).forEach((name, number) -> settings.put("lazuli.ports." + name, number));
        return of(ConfigFactory.parseMap(settings), virtualIp);
    }

    /** @param config of the node; it may lack the defaults */
    static EdgeMachine of(Config config, Optional<InetAddress> virtualIp) {
        String host = config.getString("lazuli.node.host");
        String bindHost = EdgeRequest.textOf(config, "lazuli.node.bind-host");
        InetAddress listen = resolved(bindHost.isEmpty() ? host : bindHost);
        int chunk = PortTable.CHUNK.number(config);
        IntStream ofClients = PortTable.all().stream().filter(Port::isForClients).mapToInt(port -> port.equals(PortTable.CONSOLE)
                ? ConsolePort.of(PortTable.ADMIN.number(config)) : port.number(config));
        IntStream ofNodes = PortTable.all().stream().filter(port -> !port.isForClients())
                .mapToInt(port -> port.numbering() == Port.Numbering.PLANNED ? port.number(config)
                        : chunk + port.usualNumber() - PortTable.CHUNK.usualNumber());
        return new EdgeMachine(listen.isAnyLocalAddress() ? resolved(host) : listen, listen, StandardPorts.ingressPort(config),
                virtualIp, ofClients.distinct().sorted().boxed().toList(), ofNodes.sorted().boxed().toList());
    }

    private static InetAddress resolved(String host) {
        try {
            return StandardPorts.ipv4Of(host);
        } catch (UnknownHostException e) {
            throw new CliException("the ports 80 and 443 need IPv4, and this machine finds no such address for " + host);
        }
    }

    /**
     * Refuses a machine that cannot serve the ports. It changes nothing.
     *
     * @param nodeHasIngress whether the node listens at its port for them already
     */
    void check(boolean nodeHasIngress) throws IOException {
        require("nft", "nftables");
        if (!Programs.succeeds("nft", "--check", NAT_TRIAL)) {
            throw new CliException("nftables cannot translate addresses here, as in a container without CAP_NET_ADMIN."
                    + " Nothing was changed");
        }
        List<String> taken = Stream.of(StandardPorts.HTTP, StandardPorts.HTTPS, ingressPort)
                .filter(port -> port != ingressPort || !nodeHasIngress)
                .filter(port -> PortPlan.taken(listen.getHostAddress(), Map.of("", port)).isPresent())
                .map(String::valueOf).toList();
        if (!taken.isEmpty()) {
            throw new CliException("another program listens at port " + String.join(", ", taken) + " of "
                    + listen.getHostAddress() + ", and would lose its clients; stop it. Nothing was changed");
        }
        if (virtualIp.isEmpty()) {
            return;
        }
        require("keepalived", "keepalived");
        require("ip", "iproute2");
        if (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) == null) {
            throw new CliException("a virtual address needs a node whose host is an address of this machine in a network, and "
                    + host.getHostAddress() + " is none. Nothing was changed");
        }
        if (NetworkInterface.getByInetAddress(virtualIp.get()) != null && !EdgeService.isInstalledFor(virtualIp.get())) {
            throw new CliException("this machine has the address " + virtualIp.get().getHostAddress()
                    + " already; the virtual address must be one that no machine has. Nothing was changed");
        }
    }

    /** Refuses an address at which a stranger answers. A wrong digit would cut that machine off. */
    void checkThatAddressIsFree(Predicate<String> isHeldByTheCloud) throws IOException {
        if (virtualIp.isPresent() && !EdgeService.isInstalledFor(virtualIp.get())
                && virtualIp.get().isReachable(PING_TIMEOUT_MILLIS) && !isHeldByTheCloud.test(virtualIp.get().getHostAddress())) {
            throw new CliException("a machine answers at " + virtualIp.get().getHostAddress()
                    + "; the virtual address must be one that no machine has. Nothing was changed");
        }
    }

    private static void require(String program, String inPackage) {
        if (Programs.find(program).isEmpty()) {
            throw new CliException(
                    "this machine lacks " + program + "; install the package " + inPackage + ". Nothing was changed");
        }
    }

    /** The variables for the service's script. They hold only numbers and addresses. */
    String conf(int nodeUid) {
        return """
                # Written by 'lazuli init', 'lazuli join' or 'lazuli expose', which replace it.
                host=%s
                listen=%s
                ingress_port=%s
                node_uid=%s
                virtual_ip=%s
                client_ports=%s
                node_ports=%s
                """.formatted(host.getHostAddress(), listen.getHostAddress(), ingressPort, Integer.toUnsignedString(nodeUid),
                virtualIp.map(InetAddress::getHostAddress).orElse(""), joined(clientPorts), joined(nodePorts));
    }

    /** For people. */
    String firewallAdvice() {
        if (listen.isLoopbackAddress()) {
            return "The node listens only at " + listen.getHostAddress() + ", so no other machine reaches these ports.";
        }
        return "A firewall on this machine sees the ports 80 and 443 as " + ingressPort + ", and must admit that"
                + (virtualIp.isPresent() ? ", and VRRP between the machines." : ".");
    }

    private static String joined(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
