package io.lazuli.cli.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.client.Trust;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The node that {@code lazuli init}, {@code lazuli join} or a package has put on this machine. Its files tell a command where
 * the cloud is. Methods that read them throw a {@link CliException} if they cannot.
 *
 * @param directory of its {@code node.conf}
 * @param shell the variables of the command
 */
public record InstalledNode(Path directory, Map<String, String> shell) {

    public static final Path SYSTEM_DIRECTORY = Path.of("/etc/lazuli");
    /** In the directory of {@code --data}. */
    public static final String DIRECTORY = "node";

    private static final int MAX_ENDPOINTS = 16;
    private static final int MAX_PORT = 65_535;
    private static final String HTTPS = "https";
    private static final Pattern VARIABLE = Pattern.compile("(?m)^([A-Za-z_][A-Za-z0-9_]*)=[\"']?(.*?)[\"']?\\s*$");

    /**
     * Empty if there is none, or if {@code data} has a cloud of {@code lazuli up}. It also finds one that the user may not read.
     *
     * @param dataIsNamed whether the user has named the directory, and so does not mean the system's node
     */
    public static Optional<InstalledNode> find(Path data, boolean dataIsNamed, Map<String, String> shell) {
        CloudDirectory cloud = new CloudDirectory(data);
        return Stream.concat(Stream.of(cloud.root().resolve(DIRECTORY)), Stream.of(SYSTEM_DIRECTORY).filter(any -> !dataIsNamed))
                .filter(place -> Files.isDirectory(place) && !Files.notExists(place.resolve(NodeConf.FILE))).findFirst()
                .filter(any -> cloud.nodeDirectories().isEmpty()).map(place -> new InstalledNode(place, shell));
    }

    /** Those of the file {@code environment}, in which the Debian package keeps the secrets of its service. */
    public static Map<String, String> variablesIn(String text) {
        Map<String, String> variables = new HashMap<>();
        VARIABLE.matcher(text).results().forEach(variable -> variables.put(variable.group(1), variable.group(2)));
        return variables;
    }

    public Path confFile() {
        return directory.resolve(NodeConf.FILE);
    }

    /** Whether {@code init} or {@code join} has made it, and this user may use it. */
    public boolean isOwn() {
        return Files.isReadable(directory.resolve("cloud").resolve(SettingsFile.NAME));
    }

    /** Tells a user who may not read the node's files to use sudo. */
    public InstalledNode readable() {
        if (Stream.of(NodeConf.FILE, "cloud", "environment").map(directory::resolve)
                .anyMatch(path -> !Files.notExists(path) && !Files.isReadable(path))) {
            throw new CliException("you may not read the files of this machine's node in " + directory + "; run this with sudo,"
                    + " name a cloud with --endpoint, or start one of your own with 'lazuli up'");
        }
        return this;
    }

    /** A client of the node's management API, and of those of the other nodes. */
    public AdminClient admin(Optional<String> token) {
        List<String> endpoints = endpoints();
        if (endpoints.isEmpty()) {
            throw new CliException("the node in " + directory + " has no management API; name an edge node's with --endpoint");
        }
        return new AdminClient(endpoints, token, Trust.PUBLIC_ROOTS.and(ca()), confFile().toString());
    }

    /**
     * The node's own comes first. The ports of the others are inferred, so they are asked only over TLS. While a change of the
     * TLS mode waits for restarts, both schemes are tried.
     */
    public List<String> endpoints() {
        return read((own, files) -> {
            Config config = resolved(own, files.next());
            List<String> schemes = Stream.concat(Stream.of(config), files.started().stream().map(last -> resolved(own, last)))
                    .map(one -> TlsMode.ofPort(one, "admin") == TlsMode.OFF ? "http" : HTTPS)
                    .sorted(Comparator.reverseOrder()).toList();
            HostPort self = new HostPort(config.getString("lazuli.node.host"), config.getInt("lazuli.ports.admin"));
            boolean edge = config.getStringList("lazuli.node.roles").contains(MemberFacts.EDGE);
            return Stream.concat(schemes.stream().filter(any -> edge).map(scheme -> scheme + "://" + self),
                            others(config, files).filter(other -> schemes.contains(HTTPS) && !other.equals(self))
                                    .map(other -> HTTPS + "://" + other))
                    .distinct().limit(MAX_ENDPOINTS).toList();
        });
    }

    public Optional<String> token() {
        return read((own, files) -> {
            AdminToken token = files.adminToken(Optional.empty());
            token.refresh().ifPresent(problem -> {
                throw new CliException(problem);
            });
            return Optional.of(resolved(token.over(own), SettingsFile.EMPTY).getString(AdminToken.SETTING))
                    .filter(text -> !text.isBlank());
        });
    }

    /** What the node would start with now. It lacks most defaults. */
    public Config config() {
        return read((own, files) -> resolved(own, files.next()));
    }

    /** The same with the cloud's settings of the node's last start. */
    public Config startedConfig() {
        return read((own, files) -> resolved(own, files.started().orElse(SettingsFile.EMPTY)));
    }

    /** The file of the cloud's roots. */
    public Optional<Path> ca() {
        return read((own, files) -> TlsSettings.authoritiesOf(resolved(own, SettingsFile.EMPTY)));
    }

    /** The first address at which people open the console, if the cloud names any. */
    public Optional<String> consoleOrigin() {
        String key = "lazuli.admin.console-origins";
        return read((own, files) -> Optional.of(resolved(own, files.next())).filter(config -> config.hasPath(key))
                .flatMap(config -> config.getStringList(key).stream().findFirst()).map(url -> url.replaceFirst("/$", "")));
    }

    /** The address that one edge node holds, if the cloud has one. */
    public Optional<InetAddress> virtualIp() {
        return read((own, files) -> StandardPorts.of(resolved(own, files.next())).flatMap(StandardPorts::virtualIp));
    }

    /** Without the variables. */
    @Override
    public String toString() {
        return "InstalledNode[" + directory + "]";
    }

    /** An offset moves all ports of a node alike. So a management API is as far from its cluster's port as here. */
    private static Stream<HostPort> others(Config config, CloudFiles files) {
        int distance = config.getInt("lazuli.ports.admin") - config.getInt("lazuli.ports.cluster");
        List<String> known = files.dataDirectory().map(InstalledNode::members).filter(members -> members.size() > 1)
                .orElseGet(() -> config.getStringList("lazuli.join"));
        return known.stream().map(HostPort::parse).filter(node -> node.port() + distance > 0)
                .filter(node -> node.port() + distance <= MAX_PORT)
                .map(node -> new HostPort(node.host(), node.port() + distance));
    }

    private static List<String> members(Path data) {
        try {
            return MembersFile.read(data).addresses();
        } catch (IOException onlyACache) {
            return List.of();
        }
    }

    private Config resolved(Config own, SettingsFile settings) {
        Map<String, Object> defaults = new HashMap<>(Map.of(DataDirectory.HERE, directory.toString(), AdminToken.SETTING, "",
                "lazuli.node.host", "127.0.0.1", "lazuli.node.roles", List.of(MemberFacts.EDGE), "lazuli.join", List.of()));
        PortPlan.ports(1, 0).forEach((name, port) -> defaults.put("lazuli.ports." + name, port));
        return own.withFallback(settings.toConfig()).withFallback(ConfigFactory.parseMap(defaults))
                .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true));
    }

    private <T> T read(BiFunction<Config, CloudFiles, T> reader) {
        Path environment = readable().directory.resolve("environment");
        try {
            Map<String, String> variables = new HashMap<>(shell);
            if (Files.exists(environment)) {
                variables.putAll(variablesIn(TextEncoding.decode(Files.readAllBytes(environment))));
            }
            Config own = ConfigFile.parse(confFile()).withFallback(ConfigValueFactory.fromMap(variables));
            return reader.apply(own, CloudFiles.of(confFile(), own));
        } catch (ConfigException.NotResolved e) {
            throw new CliException(confFile() + " needs a variable that is not set here; name the cloud with --endpoint");
        } catch (IOException | ConfigException | SettingsException | IllegalArgumentException e) {
            throw new CliException("cannot use " + confFile() + ": " + e.getMessage());
        }
    }
}
