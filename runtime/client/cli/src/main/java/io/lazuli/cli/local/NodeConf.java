package io.lazuli.cli.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.config.ConsolePort;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.PortAddresses;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the command line needs to know of a node's {@code node.conf}. It is written once, when the node is added, and
 * never again: whatever an owner changes in it stays.
 *
 * @param dataDirectory {@code lazuli.node.data-dir} as it is written; see {@link DataDirectory#locate}
 * @param join cluster addresses that the node asks besides those that it is started with
 * @param ports by name: blob, queue, table, admin, gateway, cluster, raft, chunk
 * @param followingPorts by name; they are in no plan because they may be taken
 * @param sharedGatewayPort that the nodes of this machine have together; 0 if this node has none
 * @param adminToken what requests to the management API must carry
 * @param moved the entries of {@code lazuli.cloud.moved}
 * @param development whether the node has the emulator's account
 * @param resolved whether this process has all variables of the file
 */
public record NodeConf(
        String id, String dataDirectory, String host, List<String> roles, List<String> join, Map<String, Integer> ports,
        int sharedGatewayPort, Optional<String> adminToken, List<String> moved, boolean development, Tls tls,
        Map<String, FollowingPort> followingPorts, Secured secured, boolean resolved) {

    /** Beside the files of a recovered cloud's nodes, which include it: the cloud's name, accounts and settings. */
    public static final String CLOUD_FILE = "cloud.conf";

    static final String FILE = "node.conf";
    private static final String SHARED_GATEWAY = "lazuli.ports.shared-gateway";
    /** Up to so many nodes {@code lazuli.cluster.expected-nodes} changes nothing. */
    private static final int FEW_NODES = 8;

    /**
     * What {@code lazuli.tls} says.
     *
     * @param modes by the names of the ports for clients
     * @param ca the file of the cloud's roots
     */
    public record Tls(Map<String, TlsMode> modes, boolean betweenNodes, Optional<Path> ca) {

        static Tls of(Config config) {
            return new Tls(PortTable.all().stream().filter(port -> port.has(Port.Trait.CHECKED_TLS))
                    .collect(Collectors.toMap(Port::name, port -> TlsMode.ofPort(config, port.name()))),
                    TlsSettings.isBetweenNodes(config), TlsSettings.authoritiesOf(config));
        }
    }

    /** The node's own address at a following port, and the number and address that clients are given. */
    public record FollowingPort(String ownUrl, int advertisedNumber, String advertisedUrl) {

        static Map<String, FollowingPort> allOf(Config config) {
            String host = config.getString("lazuli.node.host");
            Map<String, FollowingPort> ports = new LinkedHashMap<>();
            for (Port port : PortTable.numbered(Port.Numbering.FOLLOWING)) {
                ports.put(port.name(), new FollowingPort(PortAddresses.own(port, host, config), port.advertised(config),
                        PortAddresses.advertised(port, host, config)));
            }
            return ports;
        }
    }

    /**
     * What {@code lazuli.development} says.
     *
     * @param checks whether development mode has the checks of production
     * @param accountKey of the emulator's account, in place of the published one
     */
    public record Secured(boolean checks, Optional<String> accountKey) {

        /** Without the key. */
        @Override
        public String toString() {
            return "Secured[" + checks + "]";
        }
    }

    public NodeConf {
        roles = List.copyOf(roles);
        join = List.copyOf(join);
        ports = Map.copyOf(ports);
        followingPorts = Map.copyOf(followingPorts);
    }

    /** Where the command line sends the token. */
    public String adminEndpoint() {
        return adminScheme(tls.modes().get("admin"), secured.checks()) + "://" + host + ":" + ports.get("admin");
    }

    /** A role can listen on the port of a node that is down. In a cloud of teams, the node must show its certificate first. */
    public static String adminScheme(TlsMode mode, boolean secured) {
        return (secured && mode != TlsMode.OFF ? TlsMode.REQUIRED : mode).scheme();
    }

    public String consoleUrl() {
        return scheme("admin") + "://" + host + ":" + ConsolePort.of(ports.get("admin")) + "/";
    }

    public String clusterAddress() {
        return host + ":" + ports.get("cluster");
    }

    /** By name, as the cloud's own status shows them. */
    public Map<String, String> endpoints() {
        Map<String, String> endpoints = new LinkedHashMap<>();
        for (Port port : PortTable.all()) {
            String name = port.name();
            if (port.numbering() == Port.Numbering.PLANNED) {
                endpoints.put(name, port.isHttp() ? url(name) : host + ":" + ports.get(name));
            } else if (port.numbering() == Port.Numbering.FOLLOWING && port.isHttp()) {
                endpoints.put(name, following(port).ownUrl());
            }
        }
        return endpoints;
    }

    public FollowingPort following(Port port) {
        return followingPorts.get(port.name());
    }

    private String url(String port) {
        return scheme(port) + "://" + host + ":" + ports.get(port);
    }

    /** Of the addresses of a port for clients. */
    public String scheme(String port) {
        return tls.modes().get(port).scheme();
    }

    /** @throws CliException if the file cannot be read or says something impossible */
    static NodeConf read(Path directory) {
        return read(directory, CloudFiles::next);
    }

    /** @param choice of the cloud's settings: those of the next start, or of the last */
    static NodeConf read(Path directory, Function<CloudFiles, SettingsFile> choice) {
        Path file = directory.resolve(FILE);
        try {
            Config known = unresolved(directory, choice).resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
            Config config = withoutUnknownSecrets(known);
            Map<String, Integer> ports = new LinkedHashMap<>();
            PortPlan.ports(1, 0).keySet().forEach(name -> ports.put(name, config.getInt("lazuli.ports." + name)));
            int shared = config.hasPath(SHARED_GATEWAY) ? config.getInt(SHARED_GATEWAY) : usualSharedPort(directory, ports);
            return new NodeConf(
                    config.getString("lazuli.node.id"), config.getString("lazuli.node.data-dir"), config.getString("lazuli.node.host"),
                    config.getStringList("lazuli.node.roles"), config.getStringList("lazuli.join"), ports, shared,
                    Optional.of(config.getString("lazuli.admin.token")).filter(token -> !token.isBlank()),
                    config.getStringList(MovedAddresses.KEY), config.getString("lazuli.mode").equals("development"),
                    Tls.of(config), FollowingPort.allOf(config),
                    new Secured(DevelopmentMode.isSecured(config), DevelopmentMode.accountKey(config)), known.isResolved());
        } catch (ConfigException.NotResolved e) {
            requireVariables(directory, Map.of());
            throw new CliException("cannot use " + file + ": " + e.getMessage());
        } catch (ConfigException | SettingsException e) {
            throw new CliException("cannot use " + file + ": " + e.getMessage());
        }
    }

    /**
     * Only a node's start needs all variables of its file.
     *
     * @param variables that the node gets besides those of this process
     * @throws CliException if one is missing; it names the variable
     */
    static void requireVariables(Path directory, Map<String, String> variables) {
        try {
            unresolved(directory, CloudFiles::next).withFallback(ConfigValueFactory.fromMap(variables)).resolve();
        } catch (ConfigException | SettingsException e) {
            throw new CliException("cannot use " + directory.resolve(FILE) + ": " + e.getMessage());
        }
    }

    /** An unknown token counts as none, and an unknown key only as not the published one. */
    private static Config withoutUnknownSecrets(Config known) {
        Config config = known;
        for (var secret : Map.of("lazuli.admin.token", "", DevelopmentMode.ACCOUNT_KEY, "unknown").entrySet()) {
            try {
                config.hasPath(secret.getKey());
            } catch (ConfigException.NotResolved unset) {
                config = config.withValue(secret.getKey(), ConfigValueFactory.fromAnyRef(secret.getValue()));
            }
        }
        return config;
    }

    private static Config unresolved(Path directory, Function<CloudFiles, SettingsFile> choice) {
        Path file = directory.resolve(FILE);
        Map<String, Object> defaults = new LinkedHashMap<>();
        PortPlan.ports(1, 0).forEach((name, port) -> defaults.put("lazuli.ports." + name, port));
        defaults.put("lazuli.node.id", directory.getFileName().toString());
        defaults.put("lazuli.node.host", "127.0.0.1");
        defaults.put("lazuli.admin.token", "");
        defaults.put("lazuli.mode", "development");
        defaults.put("lazuli.node.roles", List.of("storage", "compute", "edge"));
        defaults.put("lazuli.node.data-dir", directory.toString());
        defaults.put("lazuli.join", List.of());
        defaults.put(MovedAddresses.KEY, List.of());
        defaults.put(DataDirectory.HERE, directory.toString());
        if (isBlank(file)) {
            throw new CliException(file + " is empty, probably after a power cut; 'lazuli up' restores it if it can");
        }
        Config own = ConfigFile.parse(file);
        CloudFiles files = CloudFiles.of(file, own);
        return files.around(own, choice.apply(files)).withFallback(ConfigFactory.parseMap(defaults));
    }

    /** For a node whose file names none: that of the cloud's first node, which by default is its gateway's port. */
    static int usualSharedPort(Path directory, Map<String, Integer> ports) {
        Path first = directory.resolveSibling("node-1");
        if (directory.equals(first) || !CloudDirectory.isOfNode(directory)) {
            return ports.get("gateway");
        }
        try {
            return read(first).sharedGatewayPort();
        } catch (CliException lost) {
            return PortPlan.ports(1, PortPlan.offset(CloudDirectory.number(directory), ports)).get("gateway");
        }
    }

    /** Whether nothing was ever written to the file, or a power cut took it: it is empty then, or holds zeros. */
    static boolean isBlank(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).chars().allMatch(c -> c == 0 || Character.isWhitespace(c));
        } catch (IOException e) {
            throw new CliException("cannot read " + file + ": " + e);
        }
    }

    /**
     * Writes the configuration of a new node; it appears whole or not at all.
     *
     * @param nodes how many the cloud will have
     */
    static void write(Path directory, String id, Map<String, Integer> ports, int nodes) {
        StringBuilder text = new StringBuilder("""
                # Written by 'lazuli up' when it added this node; edit it freely, it is never overwritten.
                # Every key and its default: runtime/docs/settings.md.
                %s
                lazuli {
                  mode = development
                  node {
                    id = "%s"
                    # The directory of this file, wherever it is moved or copied. Or name another disk here.
                    data-dir = ${%s}
                    host = "127.0.0.1"
                    roles = [storage, compute, edge]
                  }
                  ports {
                """.formatted(LocalTls.INCLUDE, id, DataDirectory.HERE));
        ports.forEach((name, port) -> text.append("    ").append(name).append(" = ").append(port).append('\n'));
        text.append("    shared-gateway = ").append(usualSharedPort(directory, ports)).append('\n');
        text.append("""
                  }
                  # All nodes share this machine's cores and disk: one Raft group makes the largest batches.
                  store.max-groups = 1
                """);
        if (nodes > FEW_NODES) {
            text.append("  cluster.expected-nodes = ").append(nodes).append('\n');
        }
        new CloudDirectory(directory.toAbsolutePath().getParent()).nodeDirectories().stream()
                .filter(other -> !isBlank(other.resolve(FILE))).map(other -> read(other).moved())
                .filter(moved -> !moved.isEmpty()).findFirst()
                .ifPresent(moved -> text.append("  cloud.moved = [\"").append(String.join("\", \"", moved)).append("\"]\n"));
        text.append("}\n");
        try {
            DurableFiles.createPrivateDirectory(directory);
            inheritSettings(directory);
            if (inheritCloudFile(directory)) {
                text.append("include required(\"").append(CLOUD_FILE).append("\")\n");
            }
            DurableFiles.replace(directory.resolve(FILE), text.toString());
        } catch (IOException e) {
            throw new CliException("cannot write " + directory.resolve(FILE) + ": " + e);
        }
    }

    /** Without a copy the new node would need a restart as soon as it has joined. */
    private static void inheritSettings(Path directory) throws IOException {
        Optional<SettingsFile> newest = new CloudDirectory(directory.toAbsolutePath().getParent()).nodeDirectories().stream()
                .flatMap(node -> SettingsFile.readIfSound(node.resolve(SettingsFile.NAME)).stream())
                .max(Comparator.comparingLong(SettingsFile::revision));
        if (newest.isPresent()) {
            newest.get().write(directory.resolve(SettingsFile.NAME));
        }
    }

    /** Copies the {@link #CLOUD_FILE} of another node of the cloud; false if none has one. */
    private static boolean inheritCloudFile(Path directory) throws IOException {
        Optional<Path> shared = new CloudDirectory(directory.toAbsolutePath().getParent()).nodeDirectories().stream()
                .map(node -> node.resolve(CLOUD_FILE)).filter(Files::exists).findFirst();
        if (shared.isPresent()) {
            Path fresh = Files.copy(shared.get(), directory.resolve(CLOUD_FILE + ".new"),
                    StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            DurableFiles.moveInto(fresh, directory.resolve(CLOUD_FILE));
        }
        return shared.isPresent();
    }
}
