package io.lazuli.kernel.files;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting that a cloud can keep for all its nodes. None names a file or a program, because root reads what a node has stored.
 *
 * @param whyFixed empty if {@code lazuli cloud set} can change it
 */
public record SharedSetting(String key, Optional<String> whyFixed) {

    public static final String PREFIX = "lazuli.";

    private static final String METRICS_TOKEN = "lazuli.metrics.token";
    private static final Map<String, String> FIXED = Map.of(
            "cloud.name", "nodes with different names refuse each other",
            "cloud.moved", "a node needs it before it can reach the others, so it belongs into each node's own file",
            "mode", "it decides which account is the cloud's own",
            "development.secure", "'lazuli secure' sets it",
            "development.account-key", "'lazuli secure' sets it",
            "fabric.shards", "it can change only while the whole cloud is stopped, in each node's own file",
            "tls.nodes", "it can change only while the whole cloud is stopped, in each node's own file");
    /** Beside those of {@link AgreedSetting} and of the ports. */
    private static final List<String> FURTHER = List.of(
            "tls.nodes", "tls.clients", "tls.metrics", "tls.acme.directory", "tls.acme.contact", "metrics.token",
            "admin.console-origins", "admin.public-urls.blob", "admin.public-urls.queue", "admin.public-urls.table",
            "gateway.public-ports", "admin.trusted-proxies", "gateway.trusted-proxies", "http.trusted-proxies",
            "identity.trusted-proxies", "audit.retention", "database.archive.retention", "database.limits.connections",
            "database.limits.memory", "fabric.blobs.max-backlog", "fabric.blobs.max-containers", "fabric.blobs.search-interval",
            "fabric.rebalance.automatic", "fabric.rebalance.delay", "gateway.max-body-size", "gateway.max-silence-timeout",
            "gateway.max-stream-silence-timeout");
    /** Nodes below {@link FormatLevel#STANDARD_PORTS} would ignore these. */
    private static final List<String> OF_STANDARD_PORTS = List.of(StandardPorts.ENABLED, StandardPorts.PUBLIC_CONSOLE,
            StandardPorts.VIRTUAL_IP, "lazuli.tls.acme.ca-pem", "lazuli.tls.acme.storage-accounts");

    /** Sorted by key. */
    public static final List<SharedSetting> ALL = Stream.of(
                    Stream.of(AgreedSetting.values()).filter(one -> one != AgreedSetting.ADMIN_TOKEN).map(AgreedSetting::key),
                    PortTable.all().stream().filter(Port::isForClients).map(port -> "lazuli.tls." + port.tlsKey()),
                    PortTable.publicUrlKeys().stream(), FURTHER.stream().map(PREFIX::concat), OF_STANDARD_PORTS.stream())
            .flatMap(keys -> keys).distinct().sorted()
            .map(key -> new SharedSetting(key, Optional.ofNullable(FIXED.get(key.substring(PREFIX.length()))))).toList();

    public static Optional<SharedSetting> named(String key) {
        return ALL.stream().filter(setting -> setting.key.equals(key)).findAny();
    }

    /** The format level from which the cloud may keep it. */
    public int formatLevel() {
        return OF_STANDARD_PORTS.contains(key) ? FormatLevel.STANDARD_PORTS : FormatLevel.FLEET;
    }

    public boolean isSecret() {
        return key.equals(METRICS_TOKEN) || agreed().filter(AgreedSetting::isSecret).isPresent();
    }

    /** False if a node may have a reason to differ. */
    public boolean mustAgree() {
        return whyFixed.isPresent() || agreed().isPresent();
    }

    private Optional<AgreedSetting> agreed() {
        return Stream.of(AgreedSetting.values()).filter(setting -> setting.key().equals(key)).findAny();
    }
}
