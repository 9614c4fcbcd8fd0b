package io.lazuli.node;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.files.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Finds a node's data directory without judging its other settings, which may be meant for a newer version. */
final class ConfiguredDirectory {

    private static final String KEY = "lazuli.node.data-dir";

    private ConfiguredDirectory() {}

    /** Empty if the file names none. */
    static Optional<Path> of(Path file) {
        try {
            String named = ConfigFactory.systemProperties().withFallback(ConfigFile.parse(file))
                    .withFallback(ConfigFactory.parseMap(Map.of(DataDirectory.HERE, DataDirectory.homeOf(file).toString())))
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)).getString(KEY);
            return named.isBlank() ? Optional.empty() : Optional.of(DataDirectory.locate(file, named));
        } catch (ConfigException | IOException e) {
            // A full reading has the defaults, and words what is wrong.
            return Optional.of(NodeConfigFile.read(file, ConfigFactory.empty()).getString(KEY))
                    .filter(named -> !named.isBlank()).map(Path::of);
        }
    }
}
