package io.lazuli.cli.install;

import com.typesafe.config.Config;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.settings.SettingsSurvey;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.upgrade.RolloutCall;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Brings the standard ports, ACME and a virtual address to a cloud that runs, one machine at a time. */
@Command(name = "expose", description = {
    "Lets the cloud serve at the ports 80 and 443 of this machine, and restarts its node if needed.",
    "Run it with sudo on each edge machine. The options count for the whole cloud, and need to be given only once."})
public final class ExposeCommand extends RolloutCall {

    private static final String ISSUER = "lazuli.identity.url";

    @Mixin
    private EdgeOptions given;

    private String node;

    @Override
    protected void run() {
        EdgeRequest request = given.request();
        InstalledNode installed = installedNode();
        try {
            expose(request, installed, installed.admin(installed.token()));
        } catch (IOException e) {
            throw new CliException(e + "; correct that, and repeat the command");
        }
    }

    private InstalledNode installedNode() {
        if (!options().givenEndpoints().isEmpty()) {
            throw new CliException("this command works on this machine, and takes no --endpoint");
        }
        EdgeService.requireRoot(InstallCommand.layoutOf(options(), directory().root()), "");
        if (Files.notExists(NodeLayout.SYSTEM.conf())) {
            throw new CliException("there is no node in " + NodeLayout.SYSTEM.home() + "; 'lazuli init' takes the same options");
        }
        InstalledNode installed = new InstalledNode(NodeLayout.SYSTEM.home(), options().environment());
        if (!EdgeSetup.isEdge(installed.config())) {
            throw new CliException("the node of this machine lacks the duty edge, so no visitor comes here");
        }
        return installed;
    }

    private void expose(EdgeRequest request, InstalledNode installed, AdminClient admin) throws IOException {
        SettingsApi.CloudSettings kept = admin.call(SettingsApi.LIST);
        if (kept.settings().stream().noneMatch(setting -> setting.key().equals(StandardPorts.ENABLED))) {
            throw new CliException("the cloud runs an earlier version; run 'lazuli upgrade' and 'lazuli upgrade finish' first");
        }
        // Each node fetches the newest settings before it answers.
        SettingsSurvey survey = SettingsSurvey.ask(admin, kept);
        Map<String, Object> changes = checkedChanges(request, installed, admin);
        if (!changes.isEmpty()) {
            survey = SettingsSurvey.ask(admin, admin.call(SettingsApi.CHANGE,
                    new SettingsApi.ChangeSettings(new SettingsApi.SettingsChange(asTexts(changes), List.of()))));
        }
        Config config = installed.config();
        Map<String, Object> missing = request.changes(config);
        if (!missing.isEmpty()) {
            throw new CliException("this machine's node has not taken " + String.join(", ", missing.keySet())
                    + "; remove these keys from " + installed.confFile() + " if it has them, and repeat this command");
        }
        EdgeSetup setup = EdgeSetup.of(installed).orElseThrow();
        node = nameOf(config, admin);
        console().progress("installing the service lazuli-edge");
        String advice = setup.install();
        if (survey.restart().contains(node)) {
            rollOut(admin);
        }
        if (!noWait) {
            setup.awaitReady(admin);
        }
        tell(config, setup.machine().virtualIp(), advice,
                survey.restart().stream().filter(other -> !other.equals(node)).toList());
    }

    private static Map<String, Object> checkedChanges(EdgeRequest request, InstalledNode installed, AdminClient admin)
            throws IOException {
        Config present = installed.config();
        if (EdgeRequest.textOf(present, "lazuli.cloud.domain").isEmpty()) {
            throw new CliException("the cloud has no domain; set one with 'lazuli cloud set cloud.domain=DOMAIN'");
        }
        EdgeMachine machine = EdgeMachine.of(present,
                request.virtualIp().or(() -> StandardPorts.of(present).flatMap(StandardPorts::virtualIp)));
        machine.check(StandardPorts.of(installed.startedConfig()).isPresent());
        machine.checkThatAddressIsFree(address -> EdgeSetup.isHeld(address, admin));
        return request.changes(present);
    }

    /** Root reads no name from the data directory, where the node could put a link. */
    private static String nameOf(Config config, AdminClient admin) {
        String address = new HostPort(config.getString("lazuli.node.host"), PortTable.CLUSTER.number(config)).toString();
        return admin.call(StatusApi.STATUS).nodes().stream()
                .filter(one -> one.state().equals("up") && address.equals(one.endpoints().get(PortTable.CLUSTER.name())))
                .map(StatusApi.Node::id).findFirst()
                .orElseThrow(() -> new CliException("this machine's node is not up; start it, and repeat this command"));
    }

    private static Map<String, String> asTexts(Map<String, Object> changes) {
        Map<String, String> texts = new TreeMap<>();
        changes.forEach((key, value) ->
                texts.put(key, value instanceof String text ? text : new String(ApiJson.write(value), StandardCharsets.UTF_8)));
        return texts;
    }

    @Override
    protected Reply<UpgradeApi.UpgradeStatus> begin(AdminClient admin) {
        return order(() -> admin.ask(UpgradeApi.RESTART, new UpgradeApi.RestartNodes(id, node, timeoutSeconds)));
    }

    private void tell(Config config, Optional<InetAddress> virtualIp, String advice, List<String> pending) {
        String domain = config.getString("lazuli.cloud.domain");
        String issuer = EdgeRequest.textOf(config, ISSUER);
        if (json) {
            printJson(ApiJson.object().put("node", node).put("virtualIp", virtualIp.map(InetAddress::getHostAddress).orElse(null))
                    .putPOJO("dnsNames", NewCloud.dnsNames(domain)).put("signIn", issuer).putPOJO("restart", pending)
                    .put("advice", advice.strip()));
            return;
        }
        console().print(Console.plain((node + " serves at the ports 80 and 443.\n" + advice
                + virtualIp.map(address -> "Let these DNS names lead to " + address.getHostAddress()
                        + (pending.isEmpty() ? "" : " when all machines are done") + ":\n  "
                        + String.join(" ", NewCloud.dnsNames(domain)) + "\n").orElse("")
                + (issuer.matches("https://[^/]+:[0-9]+/?") ? "Sign-in stays at " + issuer
                        + ", because tokens and passkeys hold only for that address.\n" : "")
                + (pending.isEmpty() ? "" : "Go on with " + String.join(", ", pending) + ": run 'sudo lazuli expose' on each edge"
                        + " machine, and 'lazuli node restart NAME' for other nodes.")).strip()));
    }
}
