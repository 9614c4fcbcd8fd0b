package io.lazuli.cli.doctor;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.cli.doctor.Facts.Obstacle;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.config.ConfigWarnings;
import io.lazuli.kernel.config.Quantity;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's configuration as a node would read it if it were started from here. Unlike a node it goes on where it can.
 *
 * @param config resolved and with defaults; empty if the file cannot be read
 * @param jvmOptions the file {@code jvm.options}, then {@code $LAZULI_NODE_OPTS}
 */
record ConfFile(Path path, Optional<Config> config, List<Obstacle> obstacles, String jvmOptions, Redactor redactor) {

    private static final int MAX_UNSET_VARIABLES = 100;
    private static final String IN_WHOLE_DEFAULTS = "lazuli.cloud.name";
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");
    private static final Pattern PROPERTY = Pattern.compile("(?m)(?:^|\\s)-D(lazuli\\.[\\w.-]*\\w)=\"?([^\\s\"]*)");
    private static final Pattern WORD = Pattern.compile("[^\\s\"'=:,{}\\[\\]+]{8,}");

    static ConfFile read(Path path, Config defaults, Map<String, String> shell) {
        Map<String, String> variables = InstalledNode.variablesIn(textOf(path.resolveSibling("environment")));
        variables.putAll(shell);
        String options = textOf(path.resolveSibling("jvm.options")).replaceAll("(?m)^\\s*#.*$", "") + "\n"
                + variables.getOrDefault("LAZULI_NODE_OPTS", "");
        Map<String, String> properties = new HashMap<>();
        PROPERTY.matcher(options).results().forEach(property -> properties.put(property.group(1), property.group(2)));
        List<Obstacle> obstacles = new ArrayList<>();
        String problem;
        try {
            String text = TextEncoding.decode(Files.readAllBytes(path));
            if (text.replace("\0", "").isBlank()) {
                problem = path + " is empty";
            } else if (text.indexOf('\0') >= 0) {
                problem = path + " holds NUL bytes; it is damaged, or no text file";
            } else {
                Config file = ConfigFile.parse(path);
                Config reference = ConfigFactory.parseMap(Map.of(DataDirectory.HERE, DataDirectory.homeOf(path).toString()))
                        .withFallback(defaults);
                Config own = withCloudFiles(path, ConfigFactory.parseMap(properties).withFallback(file), variables, obstacles);
                Config config = resolve(own.withFallback(reference), variables, obstacles);
                config = Quantity.allPlain(config, reference::resolve);
                requireTypes(config);
                if (defaults.hasPath(IN_WHOLE_DEFAULTS)) {
                    ConfigWarnings.of(file, config.withOnlyPath("lazuli"), reference.resolve())
                            .forEach(warning -> obstacles.add(new Obstacle(Obstacle.Kind.IGNORED_SETTING, warning)));
                }
                return new ConfFile(path, Optional.of(config), obstacles, options, new Redactor(config, variables, List.of()));
            }
        } catch (NoSuchFileException e) {
            problem = path + " does not exist";
        } catch (IOException e) {
            problem = path + " cannot be read: " + DiskProbe.reason(e);
        } catch (ConfigException | SettingsException e) {
            problem = e.getMessage();
        }
        List<String> secrets = secretWords(textOf(path) + "\n" + options.replaceAll("\\s+", "\n"));
        Redactor redactor = new Redactor(ConfigFactory.empty(), variables, secrets);
        obstacles.add(new Obstacle(Obstacle.Kind.CONFIGURATION, redactor.scrub(problem)));
        return new ConfFile(path, Optional.empty(), obstacles, options, redactor);
    }

    private static Config withCloudFiles(Path path, Config own, Map<String, String> variables, List<Obstacle> obstacles) {
        CloudFiles files = CloudFiles.of(path, own.withFallback(ConfigValueFactory.fromMap(variables)));
        SettingsFile settings = files.next();
        files.problem().ifPresent(problem -> obstacles.add(new Obstacle(Obstacle.Kind.MENDABLE_FILE, problem)));
        return files.around(own, settings);
    }

    /** Those of the distribution's modules. Without a distribution, the few that are needed to find a node's data and ports. */
    static Config defaults() {
        Map<String, Object> few = new HashMap<>(Map.of(
                "lazuli.node.id", "", "lazuli.node.data-dir", "", "lazuli.node.host", "127.0.0.1", "lazuli.node.bind-host", "",
                "lazuli.node.roles", List.of("storage", "compute", "edge"), "lazuli.admin.token", "",
                "lazuli.ports.shared-gateway", 0, "lazuli.ports.metrics", 0, "lazuli.store.reserve", "768 MiB"));
        PortPlan.ports(1, 0).forEach((name, port) -> few.put("lazuli.ports." + name, port));
        Config fallback = ConfigFactory.parseMap(few);
        String home = System.getProperty("lazuli.home");
        if (home == null) {
            return fallback;
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(home, "lib"), "lazuli-*.jar")) {
            List<URL> urls = new ArrayList<>();
            for (Path jar : jars) {
                urls.add(jar.toUri().toURL());
            }
            try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
                return ConfigFactory.parseResources(loader, "lazuli-pekko.conf").withOnlyPath("lazuli")
                        .withFallback(ConfigFactory.parseResources(loader, "reference.conf")).withFallback(fallback);
            }
        } catch (IOException e) {
            return fallback;
        }
    }

    /** False if a variable is not set, so that some values are not what the node has. */
    boolean isComplete() {
        return config.isPresent() && obstacles.stream().noneMatch(obstacle -> obstacle.kind() == Obstacle.Kind.VARIABLE);
    }

    private static Config resolve(Config unresolved, Map<String, String> given, List<Obstacle> obstacles) {
        Map<String, String> variables = new HashMap<>(given);
        variables.keySet().removeIf(name -> !SUBSTITUTION.matcher("${" + name + "}").matches());
        while (true) {
            try {
                Config config =
                        unresolved.withFallback(ConfigFactory.parseMap(variables)).resolve(ConfigResolveOptions.noSystem());
                for (String name : variables.keySet()) {
                    config = unresolved.root().containsKey(name) ? config : config.withoutPath(name);
                }
                return config;
            } catch (ConfigException.UnresolvedSubstitution e) {
                Matcher name = SUBSTITUTION.matcher(e.getMessage());
                if (obstacles.size() == MAX_UNSET_VARIABLES || !name.find() || variables.put(name.group(1), "") != null) {
                    throw e;
                }
                obstacles.add(new Obstacle(
                        Obstacle.Kind.VARIABLE, "its configuration needs $" + name.group(1) + ", which is not set here"));
            }
        }
    }

    /** Of the keys that the doctor itself reads. */
    private static void requireTypes(Config config) {
        List.of("node.id", "node.data-dir", "node.host", "node.bind-host", "admin.token")
                .forEach(key -> config.getString("lazuli." + key));
        config.getStringList("lazuli.node.roles");
        config.getBytes("lazuli.store.reserve");
        TlsMode.ofPort(config, "admin");
        TlsSettings.authoritiesOf(config);
        List.of("shared-gateway", "metrics").forEach(name -> config.getInt("lazuli.ports." + name));
        PortPlan.ports(1, 0).keySet().forEach(name -> config.getInt("lazuli.ports." + name));
    }

    /** A parser quotes what it stumbles over. So every long word in a line that may hold a secret counts as one. */
    private static List<String> secretWords(String text) {
        return text.lines().filter(line -> !line.isBlank() && !line.strip().startsWith("#") && Secrets.isSecret(line, line))
                .flatMap(line -> WORD.matcher(line.replaceFirst("^[^=:]*[=:]", "")).results().map(MatchResult::group)).toList();
    }

    private static String textOf(Path file) {
        try {
            return TextEncoding.decode(Files.readAllBytes(file));
        } catch (IOException none) {
            return "";
        }
    }
}
