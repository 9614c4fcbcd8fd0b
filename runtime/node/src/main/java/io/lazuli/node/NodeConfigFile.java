package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.RoleEnvironment;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.config.ConfigWarnings;
import io.lazuli.kernel.config.Quantity;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads a node's configuration file over the defaults of all modules. */
final class NodeConfigFile {

    private static final String DATA_DIRECTORY = "lazuli.node.data-dir";

    private NodeConfigFile() {}

    /** What the file says in vain. That never stops a start. */
    static List<String> warnings(Path file, Config config) {
        try {
            return ConfigWarnings.of(ConfigFile.parse(file), config, reference(file));
        } catch (ConfigException e) {
            return List.of("the keys of " + file + " could not be checked: " + e.getMessage());
        }
    }

    private static Config reference(Path file) {
        return ConfigFactory.systemProperties().withFallback(defaults(file, ConfigFactory.empty())).resolve();
    }

    private static Config defaults(Path file, Config machineDefaults) {
        return ConfigFactory.parseMap(Map.of(DataDirectory.HERE, DataDirectory.homeOf(file).toString()))
                .withFallback(machineDefaults)
                .withFallback(ConfigFactory.parseResources("lazuli-pekko.conf"))
                .withFallback(ConfigFactory.defaultReferenceUnresolved());
    }

    static CloudFiles cloudFiles(Path file) {
        try {
            return CloudFiles.of(file, own(file).withFallback(defaults(file, ConfigFactory.empty())), Path.of(""));
        } catch (ConfigException e) {
            throw new NodeStartException("cannot read " + file + ": " + e.getMessage());
        }
    }

    private static Config own(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new NodeStartException("there is no configuration file " + file);
        }
        return ConfigFactory.systemProperties().withFallback(ConfigFile.parse(file));
    }

    /** Without what the cloud keeps for the node. */
    static Config read(Path file, Config machineDefaults) {
        return read(file, machineDefaults, UnaryOperator.identity());
    }

    /** @param completion adds what the cloud keeps to the node's own configuration */
    static Config read(Path file, Config machineDefaults, UnaryOperator<Config> completion) {
        try {
            Config config = Quantity.allPlain(
                    RoleEnvironment.resolve(completion.apply(own(file)).withFallback(defaults(file, machineDefaults))),
                    () -> defaults(file, ConfigFactory.empty()).withFallback(ConfigFactory.systemProperties()).resolve());
            String data = config.getString(DATA_DIRECTORY);
            if (data.isBlank() && Files.readString(file, StandardCharsets.ISO_8859_1).replace('\0', ' ').isBlank()) {
                throw new NodeStartException(file
                        + " is empty: write it again; 'lazuli up' restores it for a node that it has made");
            }
            return data.isBlank()
                    ? config
                    : config.withValue(
                            DATA_DIRECTORY, ConfigValueFactory.fromAnyRef(DataDirectory.locate(file, data).toString()));
        } catch (ConfigException e) {
            throw new NodeStartException("cannot read " + file + ": " + e.getMessage());
        } catch (DataDirectory.MissingDiskException e) {
            throw new NodeStartException(e.getMessage());
        } catch (IOException e) {
            throw new NodeStartException("cannot find the data directory of " + file + ": " + e);
        }
    }
}
