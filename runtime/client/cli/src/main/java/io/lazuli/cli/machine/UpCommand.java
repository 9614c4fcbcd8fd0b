package io.lazuli.cli.machine;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.BackgroundRecording;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.CloudStarter;
import io.lazuli.cli.local.CloudStopper;
import io.lazuli.cli.local.ConnectionString;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.Interruption;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.local.LocalSecurity;
import io.lazuli.cli.local.LocalTls;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.cli.local.NodeLauncher;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.cli.terminal.Table;
import io.lazuli.net.tls.TlsMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "up", description = {
    "Starts the cloud of this machine and waits until it is ready.",
    "Nodes that run already are left alone. If most nodes are ready, a problem of the others is only a warning."})
public final class UpCommand extends CloudCommand {

    @Option(names = "--nodes", paramLabel = "N",
            description = "Number of nodes; a larger number than before adds nodes (default: as before, or 1).")
    private Integer nodes;

    @Option(names = "--port-offset", paramLabel = "K", description = "Number to add to every port of a new cloud (default: 0).")
    private Integer portOffset;

    @Option(names = "--found", description = "Begin a new, empty cloud. The data of the former one are moved to DIR/former-TIME. "
            + "Not needed to start a cloud again.")
    private boolean found;

    @Option(names = "--tls", negatable = true,
            description = "Use mutual TLS between the nodes (default: as before, or no). A change needs a stopped cloud.")
    private Boolean tls;

    @Option(names = "--https", paramLabel = "MODE",
            description = "HTTPS for clients: off, optional or required (default: as before, or optional).")
    private TlsMode https;

    @Option(names = "--secure", description = "Ready the cloud for teams, as 'lazuli secure' does. It stays so.")
    private boolean secure;

    @Option(names = SecureCommand.KEEP_KEY, description = "With --secure: " + SecureCommand.KEEP_KEY_HELP)
    private boolean keepsPublicKey;

    @Option(names = SecureCommand.YES, description = SecureCommand.YES_HELP)
    private boolean yes;

    @Option(names = "--foreground", description = "Stay in this terminal until Ctrl-C, which stops the cloud.")
    private boolean foreground;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "120", converter = NumberOptions.Seconds.class,
            description = "How long the cloud may take to become ready (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        CloudDirectory cloud = directoryOnly();
        options().installed().filter(InstalledNode::isOwn).ifPresent(node -> {
            throw new CliException("this machine has a node in " + node.directory() + ", which 'lazuli up' does not start;"
                    + " start it as a service, such as with 'sudo systemctl start lazuli', or name another directory with --data"
                    + " for a second cloud");
        });
        if (keepsPublicKey && !secure) {
            throw new CliException(SecureCommand.KEEP_KEY + " needs --secure");
        }
        if (Boolean.FALSE.equals(tls) && (secure || LocalSecurity.wasAppliedTo(cloud))) {
            throw new CliException("a secured cloud needs TLS between its nodes; leave out --no-tls");
        }
        NodeLauncher launcher = NodeLauncher.shipped(options().environment());
        CloudStarter starter = new CloudStarter(cloud, foreground ? launcher : launcher.detached(), console()::progress)
                .with(new LocalTls(secure ? Optional.of(true) : Optional.ofNullable(tls), Optional.ofNullable(https)));
        if (secure) {
            starter.with(prepareSecurity(cloud, starter));
        }
        Supplier<CloudStarter.Result> start = () -> start(cloud, starter);
        CloudStarter.Result result = foreground ? Interruption.guard(start, () -> stop(cloud)) : start.get();
        List<String> warnings = new ArrayList<>(result.warnings());
        if (secure) {
            warnings.addAll(gapsLeft(cloud));
        }
        warnings.forEach(warning -> console().note("lazuli: warning: " + warning));
        if (json) {
            ObjectNode printed = JsonNodeFactory.instance.objectNode().put("ready", true).put("data", cloud.root().toString());
            result.started().forEach(node -> printed.withArray("started").add(node.id()));
            result.nodes().forEach(node -> printed.withArray("nodes").add(node.id()));
            warnings.forEach(printed.withArray("warnings")::add);
            printJson(printed);
        } else {
            printForPeople(cloud, result);
        }
        return foreground ? stayUntilInterrupted(cloud) : 0;
    }

    private CloudStarter.Result start(CloudDirectory cloud, CloudStarter starter) {
        CloudStarter.Result result = found
                ? starter.found(optional(nodes), optional(portOffset), timeoutSeconds * 1000L)
                : starter.start(optional(nodes), optional(portOffset), timeoutSeconds * 1000L);
        console().clearProgress();
        new BackgroundRecording(cloud).startIfNeeded(console()::note);
        return result;
    }

    /** Says what will stop working, asks on a terminal, and stops the cloud if its settings must change. */
    private LocalSecurity prepareSecurity(CloudDirectory cloud, CloudStarter starter) {
        LocalSecurity security = new LocalSecurity(keepsPublicKey);
        List<String> losses = found ? List.of() : security.losses(cloud.nodes());
        if (!losses.isEmpty()) {
            starter.check(optional(nodes), optional(portOffset));
            console().note("These will stop working:\n  - " + String.join("\n  - ", losses));
            if (!yes && Keyboard.find().filter(keyboard -> !keyboard.confirms("Restart the cloud and secure it?")).isPresent()) {
                throw new CliException("nothing was changed");
            }
            stop(cloud);
        }
        return security;
    }

    private List<String> gapsLeft(CloudDirectory cloud) {
        if (!new LocalSecurity(keepsPublicKey).losses(cloud.nodes()).isEmpty()) {
            throw new CliException("the cloud runs, but is not secured: a node.conf in " + cloud.root() + " sets"
                    + " lazuli.admin.token to nothing, or has keys below lazuli.development; remove them, and try again");
        }
        try {
            return CloudDirectory.admin(cloud.nodes(), cloud.root().toString()).call(IsolationApi.GAPS).warnings();
        } catch (AdminException untold) {
            return List.of("it is not known whether teams are kept apart: " + untold.getMessage());
        }
    }

    private void printForPeople(CloudDirectory cloud, CloudStarter.Result result) {
        String what = result.nodes().size() == 1 ? "1 node" : result.nodes().size() + " nodes";
        console().print(result.started().isEmpty()
                ? "The cloud in " + cloud.root() + " (" + what + ") is running."
                : "The cloud in %s (%s) is ready after %.1f s.".formatted(cloud.root(), what, result.millis() / 1000.0));
        Table table = new Table("NODE", "PID", "BLOBS", "QUEUES", "TABLES", "ADMIN API", "");
        for (LocalNode node : result.nodes()) {
            table.row(
                    node.id(), node.process().map(process -> Long.toString(process.pid())).orElse("-"),
                    node.conf().endpoints().get("blob"), node.conf().endpoints().get("queue"),
                    node.conf().endpoints().get("table"), node.conf().endpoints().get("admin"),
                    result.started().contains(node) ? "started" : "");
        }
        console().print(table.toString());
        console().print("Console: " + result.nodes().getFirst().conf().consoleUrl()
                + (result.nodes().getFirst().conf().adminToken().isPresent() ? "; 'lazuli console' signs you in" : ""));
        int gatewayPort = result.nodes().getFirst().conf().sharedGatewayPort();
        if (gatewayPort != 0) {
            console().print("Web roles: " + result.nodes().getFirst().conf().scheme("gateway") + "://NAME.localhost:"
                    + gatewayPort + "/");
        }
        options().services().forEach(service -> service.upLines(result.nodes().getFirst().conf()).forEach(console()::print));
        NodeConf.Tls secured = result.nodes().getFirst().conf().tls();
        if (cloud.certificates().exists() && secured.modes().values().stream().anyMatch(mode -> mode != TlsMode.OFF)) {
            console().print("HTTPS: on the same ports; 'lazuli certs trust' tells how to trust the cloud's CA.");
        }
        console().print(ConnectionString.advice(result.nodes().getFirst()));
    }

    private void stop(CloudDirectory cloud) {
        console().note("stopping the cloud");
        new CloudStopper(cloud, console()::progress).stop(DownCommand.DEFAULT_TIMEOUT_SECONDS * 1000L);
        console().clearProgress();
    }

    /** Ends when the user interrupts (then the cloud is stopped) or when no node runs any more. */
    private int stayUntilInterrupted(CloudDirectory cloud) {
        AtomicBoolean stopping = new AtomicBoolean();
        Thread stop = new Thread(() -> {
            stopping.set(true);
            stop(cloud);
        }, "stop-cloud");
        Runtime.getRuntime().addShutdownHook(stop);
        console().note("Ctrl-C stops the cloud.");
        List<String> running = new ArrayList<>(cloud.nodes().stream().map(LocalNode::id).toList());
        while (true) {
            for (LocalNode node : stopping.get() ? List.<LocalNode>of() : cloud.nodes()) {
                boolean runs = node.process().isPresent();
                if (!runs && running.remove(node.id())) {
                    console().note(node.id() + " has ended; start it again with 'lazuli up' in another terminal");
                } else if (runs && !running.contains(node.id())) {
                    running.add(node.id());
                    console().note(node.id() + " runs again");
                }
            }
            if (running.isEmpty()) {
                Runtime.getRuntime().removeShutdownHook(stop);
                new CloudStopper(cloud, console()::note).endRecording();
                console().note("All nodes have ended.");
                return 1;
            }
            Processes.pauseLong();
        }
    }

    private static OptionalInt optional(Integer value) {
        return value == null ? OptionalInt.empty() : OptionalInt.of(value);
    }
}
