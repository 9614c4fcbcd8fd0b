package io.lazuli.cli.install;

import static com.typesafe.config.ConfigUtil.quoteString;

import io.lazuli.api.fleet.JoinApi;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.config.Sizing;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Pem;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts of a new node's files. It is pure. */
record NodeFiles(NodeLayout layout, NodeSpec node, List<JoinApi.JoinPeer> peers, Sizing sizing) {

    private static final String BROWSER_ISSUER = "browser-issuer.pem";
    private static final Pattern SECRET_OF_PACKAGE = Pattern.compile("(?m)^LAZULI_(ACCOUNT_KEY|ADMIN_TOKEN)=.*\\R?");

    /**
     * Returns them by their paths below the node's home.
     *
     * @param jvmOptions what that file has so far, and likewise {@code environment}
     */
    Map<String, String> all(JoinApi.Admission admission, PrivateKey key, String jvmOptions, String environment) {
        Map<String, String> ofCloud = new TreeMap<>(Map.of(
                CaDirectory.NODE, admission.certificate() + Pem.of(key), CaDirectory.AUTHORITIES, admission.authorities(),
                CaDirectory.REVOKED, admission.revoked(), MasterKeyFile.NAME, admission.masterKeys(),
                SettingsFile.NAME, admission.settings()));
        if (!admission.adminToken().isEmpty()) {
            ofCloud.put(AdminTokenFile.NAME, admission.adminToken());
        }
        boolean servesBrowsers = !admission.browserIssuer().isEmpty();
        if (servesBrowsers) {
            ofCloud.put(BROWSER_ISSUER, admission.browserIssuer());
            ofCloud.put(NodeLayout.BROWSER_CA, admission.browserRoot());
        }
        Map<String, String> files = new TreeMap<>();
        ofCloud.forEach((name, text) -> files.put(NodeLayout.CLOUD + "/" + name, text));
        files.put(NodeLayout.CONF, conf(servesBrowsers));
        files.put(NodeLayout.JVM_OPTIONS, (jvmOptions.isBlank() ? "# Options of the node's JVM, one on each line."
                : jvmOptions.strip()) + "\n" + lines(sizing.jvmOptions()));
        if (layout.system()) {
            files.put(NodeLayout.ENVIRONMENT,
                    "# Variables of the node's service.\n" + SECRET_OF_PACKAGE.matcher(environment).replaceAll(""));
        }
        return files;
    }

    String conf(boolean servesBrowsers) {
        List<String> lines = new ArrayList<>(List.of(
                "# The settings of this machine's node. Edit them freely; they go before those of 'lazuli cloud set'.",
                "# Every key and its default: runtime/docs/settings.md.",
                setting("node.id", node.name()), setting("node.host", node.host()), setting("node.roles", node.duties()),
                setting("node.data-dir", layout.data().toString())));
        if (!node.bindHost().isEmpty()) {
            lines.add(setting("node.bind-host", node.bindHost()));
        }
        if (!node.faultDomain().isEmpty()) {
            lines.add(setting("node.fault-domain", node.faultDomain()));
        }
        PortPlan.ports(1, node.portOffset()).forEach((name, number) -> lines.add("lazuli.ports." + name + " = " + number));
        lines.add("\n# Whom the node asks, besides the members that it remembers.");
        lines.add(setting("join", peers.stream().filter(peer -> peer.ports().containsKey(PortTable.CLUSTER.name()))
                .map(peer -> peer.host() + ":" + peer.ports().get(PortTable.CLUSTER.name())).toList()));
        if (node.has(NodeSpec.COMPUTE) && !node.has(NodeSpec.EDGE)) {
            lines.add("\n# The edge nodes that roles on this node use.");
            lines.add(setting("node.role-queue-endpoints", addresses(PortTable.QUEUE)));
            for (Port port : List.of(PortTable.TABLE, PortTable.BLOB, PortTable.GATEWAY, PortTable.WORKFLOW)) {
                addresses(port).stream().findFirst()
                        .ifPresent(address -> lines.add(setting("node.role-" + port.name() + "-endpoint", address)));
            }
            databaseAddress().ifPresent(address -> lines.add(setting("node.role-database-endpoint", address)));
        }
        lines.add("\n# The node keeps these files up to date.");
        lines.add(setting("tls.directory", NodeLayout.CLOUD));
        lines.add(setting("master-key.file", NodeLayout.CLOUD + "/" + MasterKeyFile.NAME));
        lines.add(setting("cloud.settings-file", NodeLayout.CLOUD + "/" + SettingsFile.NAME));
        if (servesBrowsers) {
            lines.add(setting("tls.issuer", NodeLayout.CLOUD + "/" + BROWSER_ISSUER));
        }
        if (!sizing.settings().isEmpty()) {
            lines.add("\n# Caches and threads for this machine. The heap is in jvm.options.");
            lines.addAll(sizing.settings());
        }
        return lines(lines);
    }

    /** A cloud without databases may not name that port, which follows that of queues. */
    private Optional<String> databaseAddress() {
        int distance = PortTable.DATABASE.usualNumber() - PortTable.QUEUE.usualNumber();
        return Stream.concat(addresses(PortTable.DATABASE).stream(), addresses(PortTable.QUEUE).stream().map(HostPort::parse)
                .map(queue -> queue.host() + ":" + (queue.port() + distance))).findFirst();
    }

    private List<String> addresses(Port port) {
        return peers.stream().flatMap(peer -> JoinRules.addressOf(peer, port).stream()).map(HostPort::toString).toList();
    }

    private static String setting(String key, String value) {
        return "lazuli." + key + " = " + quoteString(value);
    }

    private static String setting(String key, List<String> values) {
        return "lazuli." + key + " = " + values.stream().map(value -> quoteString(value)).toList();
    }

    private static String lines(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
