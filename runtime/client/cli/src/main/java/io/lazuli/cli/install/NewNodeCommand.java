package io.lazuli.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.diagnosis.NodeTrial;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** What {@code init} and {@code join} share: they stage the node's files, put them in place, start the node and wait for it. */
abstract class NewNodeCommand extends InstallCommand {

    /** A slow machine starts its first network only after a request has timed out. */
    private static final int MAX_TRIALS = 10;

    private NodeService service;
    private long deadlineNanos;

    @Mixin
    NodeOptions given;

    /** A machine that has another node is refused before anything is written. */
    final SetupDirectory open(NodeLayout layout) throws IOException {
        if (!SetupDirectory.exists(layout.setup())) {
            requireRoom(layout);
        }
        return new SetupDirectory(layout);
    }

    /** What an earlier run of the same command has staged. */
    final Optional<SetupState> earlier(NodeLayout layout, SetupDirectory setup, String origin) throws IOException {
        Optional<SetupState> found = setup.state();
        if (found.isEmpty() || !setup.isActive()) {
            requireRoom(layout);
        }
        found.ifPresent(state -> {
            if (state.hasLeft()) {
                throw new CliException("this machine is leaving its cloud; '" + layout.command("leave") + "' finishes that");
            }
            if (!state.origin().equals(origin) || !given.over(state.node()).equals(state.node())) {
                throw occupied(layout, state);
            }
        });
        return found;
    }

    static CliException occupied(NodeLayout layout, SetupState state) {
        return new CliException("this machine has a node already: " + state.node().name() + " at " + state.node().host()
                + ". Nothing was changed. " + (state.phase() == SetupState.Phase.COMPLETE ? ""
                        : "Its '" + (state.founder() ? "init" : "join") + "' can be repeated with the same arguments. ")
                + "'" + layout.command("leave") + "' removes it");
    }

    private static void requireRoom(NodeLayout layout) throws IOException {
        MachineCheck.requireNoNode(layout, distribution());
        if (layout.system()) {
            new SystemInstallation(distribution()).check();
        }
    }

    final void checkMachine(NodeLayout layout, NodeSpec node, List<JoinApi.JoinPeer> peers) throws IOException {
        MachineCheck.requirePorts(node);
        MachineCheck.warnings(layout, node, peers).forEach(this::warn);
        if (layout.system() && !directory().nodes().isEmpty()) {
            warn("root's commands go to the cloud of 'lazuli up' in " + directory().root() + " until you move that away");
        }
    }

    static Map<String, String> files(NodeLayout layout, NodeSpec node, List<JoinApi.JoinPeer> peers, JoinApi.Admission admission,
            PrivateKey key) throws IOException {
        String jvmOptions = textOf(layout.home().resolve(NodeLayout.JVM_OPTIONS));
        String environment = textOf(layout.home().resolve(NodeLayout.ENVIRONMENT));
        String chosen = String.join("\n", jvmOptions, environment, System.getenv().getOrDefault("LAZULI_NODE_OPTS", ""));
        return new NodeFiles(layout, node, peers, MachineSizing.of(node, distribution(), chosen))
                .all(admission, key, jvmOptions, environment);
    }

    /** Empty also for a file or link that a former node has left. */
    private static String textOf(Path file) throws IOException {
        return Files.exists(file) && Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(file.getParent()))
                ? TextEncoding.decode(Files.readAllBytes(file)) : "";
    }

    /** Returns a client of the cloud as soon as the node is a member and serves. */
    final AdminClient start(NodeLayout layout, SetupDirectory setup, SetupState state) throws IOException {
        String name = state.node().name();
        if (!setup.isActive()) {
            if (layout.system()) {
                progress("installing the service");
                new SystemInstallation(distribution()).install();
                ImageIds.arrange().ifPresent(this::warn);
                AppArmorProfile.SYSTEM.install(distribution()).ifPresent(this::warn);
            }
            setup.activate();
        }
        progress("starting " + name);
        service = NodeService.of(layout);
        service.start();
        deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(given.timeoutSeconds());
        AdminClient admin = adminAt(state.node().adminUrl().map(List::of).orElse(state.endpoints()), layout);
        await(layout, () -> {
            if (admin.call(StatusApi.STATUS).nodes().stream()
                    .noneMatch(one -> one.id().equals(name) && one.state().equals("up"))) {
                throw new CliException(name + " is no member of the cloud");
            }
            state.node().adminUrl().map(own -> admin.readiness()).filter(told -> !told.serves()).ifPresent(told -> {
                throw new CliException(told.reasons());
            });
            return admin;
        });
        if (state.node().has(NodeSpec.COMPUTE)) {
            trySandboxes(admin, name);
        }
        return admin;
    }

    /** The time that it takes does not count towards {@code --timeout}. */
    private void trySandboxes(AdminClient admin, String name) throws IOException {
        progress("trying a sandbox, a network and a layer");
        long beginNanos = System.nanoTime();
        Optional<NodeTrial> trial = NodeTrial.ask(admin, name);
        for (int attempt = 1; attempt < MAX_TRIALS && trial.filter(told -> !told.silence().isEmpty()).isPresent(); attempt++) {
            Processes.pauseLong();
            trial = NodeTrial.ask(admin, name);
        }
        deadlineNanos += System.nanoTime() - beginNanos;
        if (trial.isPresent()) {
            MachineCheck.warnings(trial.get(), MachineCheck.lackingParts()).forEach(this::warn);
        }
    }

    /** Repeats requests while the node that was started cannot answer them yet. */
    final <R> R await(NodeLayout layout, Supplier<R> requests) throws IOException {
        String remedy = "\nIts log is " + layout.data().resolve("log/node.log")
                + ". Repeat this command to go on, or undo it with '" + layout.command("leave") + "'.";
        while (true) {
            try {
                return requests.get();
            } catch (AdminException | CliException e) {
                if (e instanceof AdminException refusal && refusal.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw e;
                }
                service.failure().ifPresent(lines -> {
                    throw new CliException("the node has ended:\n" + lines + remedy);
                });
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new CliException("the node is not ready after " + given.timeoutSeconds() + " s: "
                            + e.getMessage().replaceFirst("; 'lazuli up'.*", "") + remedy);
                }
                Processes.pauseLong();
            }
        }
    }

    final String advice() {
        return service.advice();
    }

    final ObjectNode describe(NodeLayout layout, NodeSpec node) {
        return ApiJson.object().put("node", node.name()).put("host", node.host()).putPOJO("duties", node.duties())
                .put("faultDomain", node.faultDomain()).put("config", layout.conf().toString())
                .put("supervised", service instanceof SystemdService).put("keepRunning", advice());
    }
}
