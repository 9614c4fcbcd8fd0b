package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.fabric.service.RoleEndpoints;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.NodePlace;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a node is, read once at its start; each key is documented in the {@code reference.conf} of {@code runtime/platform/service}.
 *
 * @param configuredId the id that the configuration asks for, empty to keep or make one
 * @param host where others reach this node
 * @param bindHost what all its ports are bound to
 * @param expectedNodes how many the cloud will have at least; 0 if that is not known
 */
record NodeSettings(
        String cloudName, boolean development, Optional<NodeId> configuredId, Path dataDirectory, String host, String bindHost,
        Set<String> roles, String configuredFaultDomain, Ports ports, List<HostPort> join,
        RoleEndpoints roleEndpoints, long heartbeatIntervalMillis, long acceptablePauseMillis, long stableAfterMillis,
        int expectedNodes, MovedAddresses moved) {

    private static final int MAX_PORT = 65_535;
    private static final int MAX_ADDRESSES = 100;

    record Ports(int blob, int queue, int table, int admin, int gateway, int cluster, int raft, int chunk) {}

    static NodeSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config);
        String cloudName = reader.string("lazuli.cloud.name");
        if (!cloudName.matches(NodeDirectory.CLOUD_NAME)) {
            throw new SettingsException("lazuli.cloud.name", "must have 1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end");
        }
        boolean development = reader.oneOf("lazuli.mode", "development", "production").equals("development");
        String host = reader.string("lazuli.node.host");
        String configuredBindHost = reader.stringOrEmpty("lazuli.node.bind-host");
        String bindHost = configuredBindHost.isEmpty() ? host : configuredBindHost;
        if (development) {
            requireLoopback("lazuli.node.host", host);
            requireLoopback("lazuli.node.bind-host", bindHost);
        }
        String dataDirectory = reader.stringOrEmpty("lazuli.node.data-dir");
        if (dataDirectory.isBlank()) {
            throw new SettingsException("lazuli.node.data-dir", "must be a directory");
        }
        Set<String> roles = roles(reader);
        Ports ports = ports(reader);
        List<HostPort> queueEndpoints = roleQueueEndpoints(reader, roles, new HostPort(host, ports.queue()));
        HostPort nearestGateway = new HostPort(queueEndpoints.isEmpty() ? host : queueEndpoints.getFirst().host(), ports.gateway());
        HostPort nearestWorkflows = new HostPort(nearestGateway.host(), PortTable.WORKFLOW.number(config));
        return new NodeSettings(
                cloudName, development, id(reader), Path.of(dataDirectory).toAbsolutePath().normalize(), host, bindHost, roles,
                reader.stringOrEmpty("lazuli.node.fault-domain"), ports, addresses(reader, "lazuli.join"),
                new RoleEndpoints(queueEndpoints,
                        roleEndpoint(reader, roles, "lazuli.node.role-table-endpoint", new HostPort(host, ports.table())),
                        roleEndpoint(reader, roles, "lazuli.node.role-blob-endpoint", new HostPort(host, ports.blob())),
                        roleEndpoint(reader, roles, "lazuli.node.role-gateway-endpoint", nearestGateway).orElse(nearestGateway),
                        roleEndpoint(reader, roles, "lazuli.node.role-workflow-endpoint", nearestWorkflows)
                                .orElse(nearestWorkflows)),
                reader.millisIn("lazuli.cluster.heartbeat-interval", 100, 10_000),
                reader.millisIn("lazuli.cluster.acceptable-pause", 500, 60_000),
                reader.millisIn("lazuli.cluster.stable-after", 500, 60_000),
                reader.intIn("lazuli.cluster.expected-nodes", 0, 1_000), moved(config));
    }

    boolean isStorage() {
        return roles.contains(MemberFacts.STORAGE);
    }

    HostPort clusterAddress() {
        return new HostPort(host, ports.cluster());
    }

    NodePlace place(NodeId id, Path directory) {
        MemberFacts facts = new MemberFacts(id, roles,
                isStorage() ? Optional.of(voterName().name()) : Optional.empty(),
                isStorage() ? Optional.of(new HostPort(host, ports.chunk()).toString()) : Optional.empty(),
                configuredFaultDomain.isEmpty() ? id.value() : configuredFaultDomain);
        return new NodePlace(cloudName, development, facts, host, bindHost, directory);
    }

    VoterName voterName() {
        String address = new HostPort(host, ports.raft()).toString();
        return new VoterName(moved.nameAt(address), address);
    }

    private static MovedAddresses moved(Config config) {
        try {
            return MovedAddresses.of(config);
        } catch (ConfigException e) {
            throw new SettingsException(MovedAddresses.KEY, e.getMessage());
        }
    }

    private static Optional<NodeId> id(SettingsReader reader) {
        String id = reader.stringOrEmpty("lazuli.node.id");
        try {
            return id.isEmpty() ? Optional.empty() : Optional.of(new NodeId(id));
        } catch (IllegalArgumentException e) {
            throw new SettingsException("lazuli.node.id", e.getMessage());
        }
    }

    private static Set<String> roles(SettingsReader reader) {
        Set<String> known = Set.of(MemberFacts.STORAGE, MemberFacts.COMPUTE, MemberFacts.EDGE);
        Set<String> roles = new LinkedHashSet<>(reader.strings("lazuli.node.roles"));
        if (roles.isEmpty() || !known.containsAll(roles)) {
            throw new SettingsException("lazuli.node.roles", "must be at least one of storage, compute and edge");
        }
        return Set.copyOf(roles);
    }

    private static Ports ports(SettingsReader reader) {
        Ports ports = new Ports(
                port(reader, "blob"), port(reader, "queue"), port(reader, "table"), port(reader, "admin"),
                port(reader, "gateway"), port(reader, "cluster"), port(reader, "raft"), port(reader, "chunk"));
        reader.intIn("lazuli.ports.shared-gateway", 0, MAX_PORT);
        List<Integer> all = List.of(
                ports.blob(), ports.queue(), ports.table(), ports.admin(), ports.gateway(), ports.cluster(), ports.raft(),
                ports.chunk());
        if (Set.copyOf(all).size() != all.size()) {
            throw new SettingsException("lazuli.ports", "must be eight different ports");
        }
        return ports;
    }

    private static int port(SettingsReader reader, String name) {
        return reader.intIn("lazuli.ports." + name, 1, MAX_PORT);
    }

    private static List<HostPort> addresses(SettingsReader reader, String key) {
        List<String> addresses = reader.strings(key);
        try {
            if (addresses.size() <= MAX_ADDRESSES) {
                return addresses.stream().map(HostPort::parse).toList();
            }
        } catch (IllegalArgumentException e) {
            throw new SettingsException(key, "must be a list of host:port; " + e.getMessage());
        }
        throw new SettingsException(key, "must have at most " + MAX_ADDRESSES + " addresses");
    }

    private static List<HostPort> roleQueueEndpoints(SettingsReader reader, Set<String> roles, HostPort own) {
        List<HostPort> others = addresses(reader, "lazuli.node.role-queue-endpoints");
        if (!roles.contains(MemberFacts.EDGE)) {
            if (roles.contains(MemberFacts.COMPUTE) && others.isEmpty()) {
                throw new SettingsException(
                        "lazuli.node.role-queue-endpoints", "must name at least one edge node's queue endpoint, because this node is none itself");
            }
            return others;
        }
        List<HostPort> all = new ArrayList<>(List.of(own));
        all.addAll(others);
        return List.copyOf(all);
    }

    private static Optional<HostPort> roleEndpoint(SettingsReader reader, Set<String> roles, String key, HostPort own) {
        String configured = reader.stringOrEmpty(key);
        if (roles.contains(MemberFacts.EDGE)) {
            return Optional.of(own);
        }
        try {
            return configured.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(configured));
        } catch (IllegalArgumentException e) {
            throw new SettingsException(key, "must be host:port; " + e.getMessage());
        }
    }

    private static void requireLoopback(String key, String host) {
        try {
            if (!InetAddress.getByName(host).isLoopbackAddress()) {
                throw new SettingsException(
                        key, "must be a loopback address, because lazuli.mode is development and anybody knows its account key");
            }
        } catch (UnknownHostException e) {
            throw new SettingsException(key, "must be an address of this machine; '" + host + "' is not known");
        }
    }
}
