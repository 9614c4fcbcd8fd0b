package io.lazuli.cli.install;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.ApiJson;
import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.node.DrainNodeCommand;
import io.lazuli.cli.node.NodeLosses;
import io.lazuli.cli.node.NodeRemoval;
import io.lazuli.cli.node.VolumeMoves;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Undoes {@code join} or {@code init}. A removed node that starts again takes a share again. So a repeated command does all steps
 * anew until the node's certificate is revoked, and nothing is deleted before that.
 */
@Command(name = "leave", description = {
    "Takes this machine out of its cloud: moves its work and data to the other nodes, stops its node, and deletes it.",
    "It refuses if data would be lost. After a failure it can be repeated."})
public final class LeaveCommand extends InstallCommand {

    @Option(names = "--fewer-copies", description = "Leave although fewer than three storage nodes stay.")
    private boolean fewerCopies;

    @Option(names = "--force", description = "Delete the node without asking its cloud. Data that only it has are lost.")
    private boolean force;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "86400", converter = NumberOptions.Seconds.class,
            description = "How long to wait for the data to move (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    void run(NodeLayout layout) throws IOException {
        Optional<SetupState> state = Optional.empty();
        if (SetupDirectory.exists(layout.setup())) {
            try (SetupDirectory setup = new SetupDirectory(layout)) {
                state = setup.state();
                if (state.isPresent()) {
                    undo(layout, setup, state.get());
                }
                setup.dissolve();
            }
        } else if (Files.exists(layout.data().resolve("node.id")) || Files.exists(layout.dataNote())) {
            throw new CliException("the node of " + layout.conf() + " was set up by hand; take it out with 'lazuli node remove'");
        } else if (options().givenData().isEmpty() && Files.exists(NodeLayout.SYSTEM.home())
                && !Files.isWritable(NodeLayout.SYSTEM.home())) {
            throw new CliException("only root can remove the node in " + NodeLayout.SYSTEM.home() + "; run 'sudo lazuli leave'");
        }
        Optional<NodeSpec> node = state.map(SetupState::node);
        report(ApiJson.object().put("left", node.isPresent()).put("node", node.map(NodeSpec::name).orElse(null)),
                node.map(left -> left.name() + " has left. Its keys, its settings and the data in " + layout.data()
                        + " are deleted; the program stays."
                        + (left.has(NodeSpec.EDGE) ? "\nTake " + left.host() + " out of the cloud's DNS names." : ""))
                        .orElse("There is no node in " + layout.home() + "."));
    }

    private void undo(NodeLayout layout, SetupDirectory setup, SetupState state) throws IOException {
        if (state.phase() != SetupState.Phase.DELETED) {
            if (setup.isActive()) {
                if (!state.hasLeft()) {
                    depart(layout, setup, state);
                }
                NodeService.of(layout).stop();
            }
            setup.save(state.in(SetupState.Phase.LEFT));
            setup.deleteNode();
            setup.save(state.in(SetupState.Phase.DELETED));
        }
        if (layout.system()) {
            EdgeService.uninstall();
            new SystemInstallation(distribution()).uninstall();
        }
    }

    private void depart(NodeLayout layout, SetupDirectory setup, SetupState state) throws IOException {
        String name = state.node().name();
        if (force) {
            unstoredVolumes(layout).forEach(this::warn);
            if (Keyboard.find().filter(person -> !person.confirms("Delete " + name + " with all its data?")).isPresent()) {
                throw new CliException("nothing was changed");
            }
            warn("if the cloud has other nodes, run 'lazuli node remove " + name + "' and 'lazuli node revoke " + name
                    + " --keep-keys' on one of them");
            return;
        }
        if (hasNeverServed(layout, state)) {
            NodeService.of(layout).stop();
            if (hasNeverServed(layout, state)) {
                forgetIfReachable(layout, state);
                return;
            }
        }
        AdminClient any = adminAt(knownEndpoints(layout, state), layout);
        LeaveRules rules = new LeaveRules(name, nodes(any, layout));
        if (rules.isSucceeded(new HostPort(state.node().host(), state.node().number(PortTable.CLUSTER)))) {
            throw new CliException("the cloud's " + name + " has another address than this machine had, so nothing was changed."
                    + " --force deletes only this machine's node");
        }
        rules.refusal(false).or(() -> rules.refusal(!rules.drains() && runsInstances(any, name))).ifPresent(refusal -> {
            throw new CliException(refusal);
        });
        setup.save(state.knowing(rules.otherEndpoints()));
        AdminClient others = adminAt(rules.otherEndpoints(), layout);
        boolean up = rules.isOwnUp();
        requireNone(losses(others, name, layout, up).stream().filter(loss -> !loss.pending()).toList(), "nothing was changed",
                layout, up);
        handOver(others, rules, state.node());
        requireNone(NodeLosses.awaitPending(() -> losses(others, name, layout, up), timeoutSeconds, this::progress),
                name + " has handed its work over, but is not deleted", layout, up);
        // The move may have taken hours.
        new LeaveRules(name, nodes(others, layout)).refusal(false).ifPresent(refusal -> {
            throw new CliException(refusal);
        });
        progress("stopping " + name);
        NodeService.of(layout).stop();
        // Only now nothing writes to the disk any more.
        requireNone(losses(others, name, layout, false), name + " is stopped, but not deleted", layout, false);
        // Otherwise the status would go on warning of a drained node.
        callIfKnown(() -> others.call(NodeApi.RESUME, new NodeApi.OfNode(name)));
        patiently(() -> others.call(AuthorityApi.FORGET, new AuthorityApi.OfEnrolledNode(name)));
        rules.dependents().forEach(other ->
                warn("if node.conf of " + other + " names " + state.node().host() + " for its roles, name another edge node"));
    }

    /** The cloud's version decides, because it may keep kinds of data that this command line does not know. */
    private List<NodeApi.Loss> losses(AdminClient others, String name, NodeLayout layout, boolean up) {
        return UncheckedIo.get(() -> {
            NodeDisk disk = NodeDiskScan.of(layout.data());
            return NodeLosses.ask(others, name, Optional.of(disk))
                    .orElseGet(() -> MarkerRules.losses(disk, new VolumeMoves(others, name, console()).ofCloud(), up));
        });
    }

    private static void requireNone(List<NodeApi.Loss> losses, String outcome, NodeLayout layout, boolean up) {
        if (!losses.isEmpty()) {
            throw new CliException(outcome + ", because data would be lost.\n"
                    + losses.stream().map(loss -> Console.plain(loss.text()) + "\n").collect(Collectors.joining())
                    + (up ? "" : "This starts the node:\n  " + NodeService.of(layout).startCommand() + "\n")
                    + "If the node cannot store a directory, move it out of " + layout.data() + ". Then repeat this command."
                    + " --force gives the data up, and moves nothing to other nodes");
        }
    }

    /** For a person who is about to delete the node without its cloud. A disk that cannot be read must not prevent that. */
    private static List<String> unstoredVolumes(NodeLayout layout) {
        try {
            return MarkerRules.unstored(NodeDiskScan.of(layout.data())).stream().map(Console::plain).toList();
        } catch (IOException e) {
            return List.of(layout.data() + " may have the only copy of writes to volumes, and cannot be read: " + e);
        }
    }

    /** The node's own comes last: if it is no member, it takes all others for down. */
    private List<String> knownEndpoints(NodeLayout layout, SetupState state) {
        List<String> present = new InstalledNode(layout.home(), options().environment()).endpoints();
        return Stream.concat(present.stream(), state.endpoints().stream()).distinct()
                .sorted(Comparator.comparing(state.node().adminUrl().orElse("")::equals)).toList();
    }

    /** The removal is asked for first, so that its refusal leaves the node as it was. */
    private void handOver(AdminClient others, LeaveRules rules, NodeSpec node) {
        // The cloud may know a stopped node only by its address.
        String holder = rules.own().isPresent() ? node.name() : node.host() + ":" + node.number(PortTable.RAFT);
        boolean stores = rules.own().map(StatusApi.Node::roles).orElse(node.duties()).contains(NodeSpec.STORAGE);
        if (stores) {
            callIfKnown(() -> others.call(NodeApi.REMOVE, new NodeApi.RemoveNode(holder, fewerCopies)));
        }
        if (rules.drains()) {
            patiently(() -> others.call(NodeApi.DRAIN, new NodeApi.OfNode(node.name())));
        }
        new VolumeMoves(others, node.name(), console()).await(System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds));
        if (rules.drains()) {
            if (timeoutSeconds < DrainNodeCommand.DEFAULT_TIMEOUT_SECONDS) {
                DrainNodeCommand.await(others, node.name(), console(), timeoutSeconds);
            } else {
                DrainNodeCommand.awaitWithStops(others, node.name(), console(), DrainNodeCommand.DEFAULT_TIMEOUT_SECONDS);
            }
        }
        if (stores) {
            new NodeRemoval(holder, console(), timeoutSeconds).await(others);
        }
    }

    /** The cloud may have forgotten a node that an earlier run has stopped. */
    private static void callIfKnown(Supplier<?> request) {
        Lookup.unless("NodeNotFound", () -> patiently(request));
    }

    private static List<StatusApi.Node> nodes(AdminClient admin, NodeLayout layout) {
        try {
            return admin.call(StatusApi.STATUS).nodes();
        } catch (AdminException | CliException e) {
            throw new CliException("only the cloud can tell whether data would be lost, and it cannot be asked: "
                    + e.getMessage().replaceFirst("; 'lazuli up'.*", "")
                    + ". If the cloud is gone or has revoked this node, --force deletes the node with its data"
                    + unstoredVolumes(layout).stream().map(text -> ".\n" + text + "; move that directory elsewhere first")
                            .collect(Collectors.joining()));
        }
    }

    private static boolean runsInstances(AdminClient admin, String name) {
        return admin.call(DeploymentApi.INSTANCES, DeploymentApi.ListInstances.of(null)).instances().stream()
                .anyMatch(instance -> name.equals(instance.node()));
    }

    /** The node of a command that has failed holds nothing until it has a replica, or has met another node. */
    private static boolean hasNeverServed(NodeLayout layout, SetupState state) throws IOException {
        return state.phase() == SetupState.Phase.STAGED && !SetupDirectory.exists(layout.dataNote())
                && !DataDirectory.hasReplicas(layout.data()) && MembersFile.read(layout.data()).addresses().size() <= 1
                && !SetupDirectory.exists(layout.data().resolve(NodeDisk.VOLUMES));
    }

    /** The certificate's key is deleted anyway, so a cloud that cannot be reached does not keep the machine. */
    private void forgetIfReachable(NodeLayout layout, SetupState state) throws IOException {
        try {
            if (!state.founder()) {
                adminAt(state.endpoints(), layout)
                        .call(AuthorityApi.FORGET, new AuthorityApi.OfEnrolledNode(state.node().name()));
            }
        } catch (AdminException | CliException e) {
            warn("the certificate of " + state.node().name() + " is not revoked: " + e.getMessage());
        }
    }
}
