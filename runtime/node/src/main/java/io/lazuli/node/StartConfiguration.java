package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cluster.CrowdedMachine;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.NodeConfiguration;
import io.lazuli.service.NodeStartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of one attempt to start. A node that cannot start with the cloud's newest settings takes those of its last
 * start, so that it can learn better ones.
 */
final class StartConfiguration implements NodeConfiguration {

    private record Refusal(SettingsFile settings, String reason) {}

    private final Path file;
    private final CloudFiles files;
    private final SettingsFile started;
    private final Optional<Refusal> refusal;
    private final Config config;
    private final AdminToken adminToken;

    private StartConfiguration(Path file, CloudFiles files, SettingsFile started, Optional<Refusal> refusal) {
        this.file = file;
        this.files = files;
        this.started = started;
        this.refusal = refusal;
        this.config = with(started);
        this.adminToken = files.adminToken(Optional.of(new SettingsReader(config).stringOrEmpty(AdminToken.SETTING)));
    }

    static StartConfiguration read(Path file) {
        CloudFiles files = NodeConfigFile.cloudFiles(file);
        SettingsFile next = files.next();
        try {
            StartConfiguration newest = new StartConfiguration(file, files, next, Optional.empty());
            NodeSettings.of(newest.config);
            TlsSettings.of(newest.config);
            return newest;
        } catch (NodeStartException | SettingsException | ConfigException e) {
            return former(file, files, next, e).orElseThrow(() -> e);
        }
    }

    /** Empty if the last start had the same settings, so that they are not the cause. */
    Optional<StartConfiguration> after(RuntimeException failure) {
        return former(file, files, started, failure);
    }

    private static Optional<StartConfiguration> former(Path file, CloudFiles files, SettingsFile tried, Exception failure) {
        String reason = new Redactor(tried.toConfig(), Map.of(), List.of()).scrub(String.valueOf(failure.getMessage()));
        return files.started().filter(last -> !last.settings().equals(tried.settings()))
                .map(last -> new StartConfiguration(file, files, last, Optional.of(new Refusal(tried, reason))));
    }

    Config config() {
        return config;
    }

    Config onCrowdedMachine() {
        return NodeConfigFile.read(
                file, ConfigFactory.parseResources(CrowdedMachine.DEFAULTS), own -> files.around(own, started));
    }

    List<String> warnings() {
        return Stream.of(NodeConfigFile.warnings(file, config).stream(),
                files.problem().stream().map(problem -> problem + ", so the settings of the last start count"),
                started.settings().keySet().stream().filter(key -> SharedSetting.named(key).isEmpty()).sorted()
                        .map(key -> "the cloud's setting '" + key + "' has no effect in this version"))
                .flatMap(lines -> lines).toList();
    }

    @Override
    public CloudFiles files() {
        return files;
    }

    @Override
    public AdminToken adminToken() {
        return adminToken;
    }

    @Override
    public SettingsFile started() {
        return started;
    }

    @Override
    public Optional<String> failureWith(SettingsFile settings) {
        return refusal.filter(refused -> refused.settings().settings().equals(settings.settings())).map(Refusal::reason);
    }

    @Override
    public Config with(SettingsFile settings) {
        return NodeConfigFile.read(file, ConfigFactory.empty(), own -> files.around(own, settings));
    }

    @Override
    public Config overruledBy(SettingsFile settings) {
        return NodeConfigFile.read(
                file, ConfigFactory.empty(), own -> settings.toConfig().withFallback(files.around(own, settings)));
    }

    @Override
    public void check(Config candidate) {
        NodeSettings.of(candidate);
        TlsSettings.of(candidate);
        ConfiguredAccounts.of(candidate);
        Services.all().forEach(service -> service.check(candidate));
    }
}
