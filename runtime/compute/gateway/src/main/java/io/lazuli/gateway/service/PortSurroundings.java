package io.lazuli.gateway.service;

import com.typesafe.config.Config;
import io.lazuli.gateway.PublicPorts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.PortOwner;
import io.lazuli.service.ServiceContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.cluster.typed.Cluster;

/** Finds the ports and hosts that belong to the cloud itself, which no public port may take or pose as. */
record PortSurroundings(ServiceContext node) implements Supplier<PublicPorts.Surroundings> {

    private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1", "::1");

    @Override
    public PublicPorts.Surroundings get() {
        Config config = node.config();
        Set<Integer> ports = new HashSet<>(PortTable.sharedNumbers(config));
        node.endpoints().values().forEach(address -> ports.add(Integer.valueOf(address.substring(address.lastIndexOf(':') + 1))));
        Set<String> nodeHosts = nodeHosts();
        return new PublicPorts.Surroundings(PortOwner.identity(node, "public ports"), ports, hosts(config, nodeHosts), nodeHosts,
                Optional.of(node.require(CloudTls.class).certificates()));
    }

    /** Each edge node serves the console, the management API and the issuer under its own host too. */
    private Set<String> nodeHosts() {
        List<String> hosts = new ArrayList<>(LOOPBACK_HOSTS);
        hosts.add(node.place().host());
        Cluster.get(node.system()).state().getMembers().forEach(member -> member.address().getHost().ifPresent(hosts::add));
        return normalized(hosts);
    }

    private static Set<String> hosts(Config config, Set<String> nodeHosts) {
        List<String> hosts = new ArrayList<>(nodeHosts);
        SettingsReader keys = new SettingsReader(config);
        Stream.concat(keys.strings("lazuli.admin.console-origins").stream(), Stream.of(keys.stringOrEmpty("lazuli.identity.url")))
                .map(url -> url.strip().replaceFirst("^.*?://", "").replaceFirst("(:[0-9]+)?(/.*)?$", ""))
                .filter(host -> !host.isEmpty()).forEach(hosts::add);
        return normalized(hosts);
    }

    private static Set<String> normalized(List<String> hosts) {
        return hosts.stream().map(host -> host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "")).collect(Collectors.toSet());
    }
}
