package io.lazuli.cli.doctor;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.cli.doctor.Facts.Obstacle;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.config.JvmFacts;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.config.Sizing;
import io.lazuli.kernel.config.StoreWaits;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.FormatLevelFile;
import io.lazuli.kernel.files.LogFiles;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.kernel.files.SystemErrors;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the files of a node of this machine tell, whether it runs or not. Only the probe of the disk writes there.
 *
 * @param data empty if its place is not known or not there
 */
record NodeSite(String id, ConfFile conf, Optional<Path> data, List<Obstacle> obstacles, boolean running) {

    private static final Pattern HEAP = Pattern.compile("-Xmx(\\d{1,12})([kKmMgG]?)");
    private static final Pattern ID = Pattern.compile("[a-z0-9-]+");
    private static final Set<String> STORAGE_PORTS = Set.of("raft", "chunk");

    static NodeSite of(ConfFile conf, boolean running) {
        Path home = DataDirectory.homeOf(conf.path());
        List<Obstacle> obstacles = new ArrayList<>(conf.obstacles());
        String id = conf.config().map(config -> config.getString("lazuli.node.id")).orElse("");
        Optional<Path> data = Optional.empty();
        try {
            String named = conf.config().map(config -> config.getString("lazuli.node.data-dir")).orElse("");
            if (named.isBlank() && conf.isComplete()) {
                obstacles.add(new Obstacle(Obstacle.Kind.CONFIGURATION, conf.path() + " names no lazuli.node.data-dir"));
            }
            // 'lazuli up' starts a node in the directory of its file.
            data = named.isBlank() ? Optional.of(home).filter(place -> Files.exists(place.resolve("node.id")))
                    : Optional.of(DataDirectory.locate(conf.path(), home.resolve(named).toString())).filter(Files::exists);
            if (data.isPresent()) {
                id = inspect(conf.path(), data.get(), id, obstacles);
                if (conf.isComplete()) {
                    inspectAddress(conf.config().orElseThrow(), data.get(), id, obstacles);
                }
            } else if (!named.isBlank()) {
                obstacles.add(new Obstacle(Obstacle.Kind.NO_DATA, "its data directory " + named + " does not exist"));
            }
        } catch (DataDirectory.MissingDiskException e) {
            obstacles.add(new Obstacle(Obstacle.Kind.MISSING_DISK, e.getMessage().split(": mount ", 2)[0]));
        } catch (ConfigException e) {
            obstacles.add(new Obstacle(Obstacle.Kind.CONFIGURATION, e.getMessage()));
        } catch (InvalidPathException e) {
            obstacles.add(new Obstacle(Obstacle.Kind.CONFIGURATION, "lazuli.node.data-dir is no path: " + e.getReason()));
        } catch (IOException e) {
            obstacles.add(new Obstacle(Obstacle.Kind.UNREADABLE_DATA, "its data cannot be read: " + DiskProbe.reason(e)));
        }
        return new NodeSite(id.isEmpty() ? String.valueOf(home.getFileName()) : id, conf, data, obstacles, running);
    }

    /** Returns the node's id. */
    private static String inspect(Path confFile, Path data, String configuredId, List<Obstacle> obstacles) throws IOException {
        // After 'lazuli upgrade' the node runs another version than this command.
        FormatLevelFile.refusal(data).filter(any -> Files.notExists(data.resolve(DataDirectory.VERSIONS).resolve("current")))
                .ifPresent(refusal -> obstacles.add(new Obstacle(Obstacle.Kind.FORMAT_LEVEL, refusal)));
        if (DataDirectory.wasUsed(confFile, data) && !DataDirectory.hasReplicas(data)) {
            obstacles.add(new Obstacle(Obstacle.Kind.MISSING_DISK, "its data were in " + data + " and are not there"));
        }
        for (String name : List.of("node.id", "format-level", DataDirectory.CLOUD_NAME_FILE)) {
            if (MirroredFile.read(data.resolve(name)).isDamaged()) {
                obstacles.add(
                        new Obstacle(Obstacle.Kind.MENDABLE_FILE, data.resolve(name) + " is missing or differs from its copy"));
            }
        }
        if (MembersFile.read(data).damaged()) {
            obstacles.add(new Obstacle(Obstacle.Kind.MENDABLE_FILE, data.resolve(MembersFile.NAME) + " is damaged"));
        }
        MirroredFile idFile = MirroredFile.read(data.resolve("node.id"));
        String kept = idFile.plain().filter(configuredId::equals).filter(ID.asMatchPredicate())
                .or(idFile::text).orElse(configuredId);
        if (idFile.text().isPresent() && !ID.matcher(kept).matches()) {
            obstacles.add(new Obstacle(
                    configuredId.isEmpty() ? Obstacle.Kind.DAMAGED_FILE : Obstacle.Kind.MENDABLE_FILE,
                            idFile.file() + " is damaged"));
            return configuredId;
        }
        if (!configuredId.isEmpty() && !kept.equals(configuredId)) {
            obstacles.add(new Obstacle(Obstacle.Kind.OTHER_NODE, "the data in " + data + " belong to '" + kept + "'"));
        }
        return configuredId.isEmpty() ? kept : configuredId;
    }

    private static void inspectAddress(Config config, Path data, String id, List<Obstacle> obstacles) throws IOException {
        String address = config.getString("lazuli.node.host") + ":" + config.getInt("lazuli.ports.raft");
        VoterName.otherThan(MovedAddresses.of(config).nameAt(address), data).ifPresent(
                name -> obstacles.add(new Obstacle(Obstacle.Kind.OTHER_ADDRESS, StoreWaits.moved(id, List.of(name), address))));
    }

    NodeSite knownToRun() {
        return new NodeSite(id, conf, data, obstacles, true);
    }

    /** Empty for a node without the duty {@code edge}. */
    Optional<String> adminEndpoint() {
        return Optional.ofNullable(member().endpoints().get("admin")).flatMap(address -> conf.config().map(config ->
                NodeConf.adminScheme(TlsMode.ofPort(config, "admin"), DevelopmentMode.isSecured(config)) + "://" + address));
    }

    /** The file of the cloud's own roots. */
    Optional<Path> ca() {
        return conf.config().flatMap(TlsSettings::authoritiesOf);
    }

    Optional<String> adminToken() {
        return conf.config().map(config -> config.getString("lazuli.admin.token")).filter(token -> !token.isBlank());
    }

    LogFiles logs() {
        Path home = DataDirectory.homeOf(conf.path());
        return new LogFiles(data.orElse(home), home);
    }

    /** For a node that no status lists. */
    Facts.Member member() {
        Map<String, String> endpoints = new LinkedHashMap<>();
        conf.config().ifPresent(config ->
                ports(config).forEach((name, port) -> endpoints.put(name, config.getString("lazuli.node.host") + ":" + port)));
        return new Facts.Member(id, "down", conf.config().map(NodeSite::roles).orElse(Set.of()), endpoints, List.of());
    }

    /** {@code cloudRuns} says that another node of this directory runs, and so holds the gateway port that they share. */
    Facts.Directory directory(boolean cloudRuns) {
        List<Facts.OwnPort> ports =
                conf.config().filter(config -> !running).map(config -> bind(config, cloudRuns)).orElse(List.of());
        return new Facts.Directory(
                conf.path().toString(), running, obstacles, ports, running ? "" : conf.redactor().scrub(LastError.in(logs())));
    }

    /** In the place of those that the node itself would give. */
    Facts.Measures measure(String salt) {
        long reserveBytes = conf.config().map(config -> config.getBytes("lazuli.store.reserve")).orElse(0L);
        return new Facts.Measures(
                "", running ? Optional.empty() : Optional.of(JvmFacts.ofThisProcess().forNewProcess(heapBytes())),
                data.map(place -> DiskProbe.await(DiskProbe.start(place, reserveBytes), place)).orElse(List.of()),
                Map.of(), List.of(),
                conf.config().filter(config -> conf.isComplete())
                        .map(config -> AgreedSetting.valuesOf(config, roles(config).contains("edge"), salt)).orElse(Map.of()),
                Optional.empty());
    }

    private long heapBytes() {
        return HEAP.matcher(conf.jvmOptions()).results().reduce((earlier, later) -> later).map(heap -> {
            String unit = heap.group(2).toLowerCase(Locale.ROOT);
            return Long.parseLong(heap.group(1)) << (unit.isEmpty() ? 0 : 10 * ("kmg".indexOf(unit) + 1));
        }).orElse(Sizing.Heap.DEFAULT.maxBytes());
    }

    private static Set<String> roles(Config config) {
        return Set.copyOf(config.getStringList("lazuli.node.roles"));
    }

    /** Those that its duties need. */
    private static Map<String, Integer> ports(Config config) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (String name : PortPlan.ports(1, 0).keySet()) {
            if (name.equals("cluster") || roles(config).contains(STORAGE_PORTS.contains(name) ? "storage" : "edge")) {
                ports.put(name, config.getInt("lazuli.ports." + name));
            }
        }
        return ports;
    }

    private static List<Facts.OwnPort> bind(Config config, boolean cloudRuns) {
        Map<String, Integer> ports = ports(config);
        int shared = config.getInt("lazuli.ports.shared-gateway");
        if (cloudRuns) {
            ports.remove("gateway", shared);
        }
        if (config.getInt("lazuli.ports.metrics") != 0) {
            ports.put("metrics", config.getInt("lazuli.ports.metrics"));
        }
        String bindHost = config.getString("lazuli.node.bind-host");
        String host = bindHost.isEmpty() ? config.getString("lazuli.node.host") : bindHost;
        // A wrong address would fail for every port alike.
        String wrongHost = failureToBind(host, 0);
        if (!wrongHost.isEmpty()) {
            return List.of(new Facts.OwnPort("cluster", host, ports.get("cluster"), wrongHost));
        }
        return ports.entrySet().stream()
                .map(port -> new Facts.OwnPort(port.getKey(), host, port.getValue(), failureToBind(host, port.getValue())))
                .toList();
    }

    private static String failureToBind(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port), 1);
            return "";
        } catch (UnknownHostException e) {
            return "the name is not known";
        } catch (IOException | IllegalArgumentException e) {
            return SystemErrors.isAddressInUse(e) ? PortRules.IN_USE : String.valueOf(e.getMessage());
        }
    }
}
