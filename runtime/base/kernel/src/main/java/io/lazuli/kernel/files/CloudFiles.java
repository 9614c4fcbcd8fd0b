package io.lazuli.kernel.files;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.kernel.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files by which a cloud configures one of its nodes. The {@link AdminToken} goes before the node's own file, and the
 * {@link SettingsFile} comes after it.
 *
 * @param settingsFile empty if its place cannot be told
 * @param required whether the node's own file names the settings file, and so is not complete without it
 */
public record CloudFiles(Optional<Path> settingsFile, boolean required, Optional<Path> tokenFile, Optional<Path> dataDirectory) {

    private static final String STARTED_SUFFIX = ".started";

    /** For a node that works in the directory of its file. */
    public static CloudFiles of(Path confFile, Config own) {
        return of(confFile, own, DataDirectory.homeOf(confFile));
    }

    /** @param own what the node's own file says; it may be unresolved, and lack the defaults */
    public static CloudFiles of(Path confFile, Config own, Path workingDirectory) {
        Path home = DataDirectory.homeOf(confFile);
        Config known = own.withFallback(ConfigFactory.parseMap(Map.of(DataDirectory.HERE, home.toString())))
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        Optional<Path> data = path(known, "lazuli.node.data-dir", workingDirectory).flatMap(named -> located(confFile, named));
        Optional<Path> named = path(known, SettingsFile.SETTING, home);
        return new CloudFiles(named.or(() -> data.map(directory -> directory.resolve(SettingsFile.NAME))), named.isPresent(),
                path(known, "lazuli.tls.directory", home).map(directory -> directory.resolve(AdminTokenFile.NAME)), data);
    }

    /**
     * The settings for the next start. Those of the last start stand in for a file that is damaged or gone.
     *
     * @throws SettingsException if neither can be read
     */
    public SettingsFile next() {
        return settingsFile.flatMap(SettingsFile::readIfSound).or(this::started).orElseThrow(() -> new SettingsException(
                SettingsFile.SETTING, problem().orElse("cannot be read") + "; copy it from another node"));
    }

    /** The settings of the last start that succeeded. Empty if they are not known. */
    public Optional<SettingsFile> started() {
        return !required && startedFile().filter(Files::exists).isEmpty()
                ? Optional.of(SettingsFile.EMPTY) : startedFile().flatMap(SettingsFile::readIfSound);
    }

    public void noteStarted(SettingsFile settings) throws IOException {
        if (!started().equals(Optional.of(settings))) {
            settings.write(startedFile().orElseThrow());
        }
    }

    /** What is wrong with the settings file. */
    public Optional<String> problem() {
        if (!required && Stream.concat(settingsFile.stream(), startedFile().stream()).noneMatch(Files::exists)) {
            return Optional.empty();
        }
        try {
            return SettingsFile.read(settingsFile.orElseThrow()).isPresent() ? Optional.empty()
                    : settingsFile.map(file -> file + " is missing");
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    public AdminToken adminToken(Optional<String> configured) {
        return new AdminToken(tokenFile, dataDirectory, configured);
    }

    /** The node's own configuration between the token of its file and these settings. */
    public Config around(Config own, SettingsFile settings) {
        AdminToken token = adminToken(Optional.empty());
        token.refresh();
        return token.over(own).withFallback(settings.toConfig());
    }

    private Optional<Path> startedFile() {
        return settingsFile.map(file -> file.resolveSibling(file.getFileName() + STARTED_SUFFIX));
    }

    private static Optional<Path> path(Config config, String key, Path base) {
        try {
            return Optional.of(config.hasPath(key) ? config.getString(key) : "").filter(text -> !text.isBlank())
                    .map(base::resolve);
        } catch (ConfigException | InvalidPathException toldByItsReader) {
            return Optional.empty();
        }
    }

    private static Optional<Path> located(Path confFile, Path data) {
        try {
            return Optional.of(DataDirectory.locate(confFile, data.toString()));
        } catch (IOException toldByTheNode) {
            return Optional.empty();
        }
    }
}
