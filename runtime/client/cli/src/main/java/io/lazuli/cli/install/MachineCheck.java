package io.lazuli.cli.install;

import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.image.SandboxTrial;
import io.lazuli.cli.diagnosis.NodeTrial;
import io.lazuli.cli.importing.PostgresProgram;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks whether this machine can have a new node. It changes nothing. */
final class MachineCheck {

    private static final long SMALL_MEMORY_BYTES = 3L << 29;
    private static final long SMALL_DISK_BYTES = 5L << 30;
    private static final int OLDEST_POSTGRES = 15;

    private MachineCheck() {}

    /** A node that was set up by hand is never touched. The files of a Debian package whose node has never run are no node. */
    static void requireNoNode(NodeLayout layout, Path distribution) throws IOException {
        boolean hasData = Files.exists(layout.data()) && !DurableFiles.list(layout.data()).stream()
                .allMatch(entry -> entry.endsWith("lost+found"));
        if (hasData || SetupDirectory.exists(layout.dataNote())) {
            throw new CliException("this machine has a node already: " + (hasData ? layout.data() + " is not empty"
                    : layout.dataNote() + " names its data") + ". Nothing was changed");
        }
        Path packaged = distribution.resolve("conf").resolve(NodeLayout.CONF);
        if (SetupDirectory.exists(layout.conf()) && !(Files.exists(packaged) && Files.mismatch(packaged, layout.conf()) < 0)) {
            throw new CliException(layout.conf() + " was written or changed by hand, and may belong to a cloud."
                    + " If it does not, move it away. Nothing was changed");
        }
        if (!layout.system() && !new CloudDirectory(layout.home().getParent()).nodes().isEmpty()) {
            throw new CliException(layout.home().getParent() + " has a cloud of 'lazuli up'; name another directory with --data");
        }
    }

    static void requirePorts(NodeSpec node) {
        try {
            InetAddress.getByName(node.host());
        } catch (UnknownHostException e) {
            throw new CliException("this machine cannot resolve its name " + node.host() + "; name its address with --host");
        }
        if (PortPlan.taken(node.listenHost(), Map.of("any", 0)).isPresent()) {
            throw new CliException(node.listenHost() + " is no address of this machine; behind NAT, give --bind-host 0.0.0.0");
        }
        List<String> taken = Stream.of(node.ports(true), node.ports(false)).flatMap(ports -> ports.entrySet().stream())
                .filter(port -> PortPlan.taken(node.listenHost(), Map.ofEntries(port)).isPresent())
                .map(port -> port.getValue() + " (" + port.getKey() + ")").toList();
        if (!taken.isEmpty()) {
            throw new CliException("another program listens at port " + String.join(", ", taken) + " of " + node.listenHost()
                    + "; stop it, or choose other ports with --port-offset");
        }
    }

    /** What the node can run without. */
    static List<String> warnings(NodeLayout layout, NodeSpec node, List<JoinApi.JoinPeer> peers) throws IOException {
        List<String> warnings = new ArrayList<>();
        if (node.has(NodeSpec.COMPUTE) && Programs.find("bwrap").isEmpty()) {
            warnings.add("this machine lacks bubblewrap, so it cannot run the roles of projects with a sandbox");
        }
        List<String> lacking = node.has(NodeSpec.COMPUTE) ? lackingForNetworks() : List.of();
        if (!lacking.isEmpty()) {
            warnings.add("this machine lacks " + String.join(", ", lacking)
                    + ", so it cannot run the roles of projects with their own network");
        }
        if (node.has(NodeSpec.COMPUTE) && Programs.find("runc").isEmpty()) {
            warnings.add("this machine lacks runc, so it cannot run container images");
        }
        if (node.has(NodeSpec.COMPUTE) && Programs.find("newuidmap").isEmpty()) {
            warnings.add("this machine lacks uidmap, so it cannot run container images that change their user");
        }
        if (node.has(NodeSpec.STORAGE)) {
            JoinRules.postgresWarning(PostgresProgram.all("postgres", System.getenv()).map(PostgresProgram::version)
                    .filter(major -> major >= OLDEST_POSTGRES).toList(), peers).ifPresent(warnings::add);
        }
        if (MachineSizing.memoryBytes() < SMALL_MEMORY_BYTES) {
            warnings.add("this machine has only " + ByteCount.of(MachineSizing.memoryBytes()) + " of memory");
        }
        Path disk = Stream.iterate(layout.data(), Path::getParent).filter(Files::exists).findFirst().orElseThrow();
        long freeBytes = Files.getFileStore(disk).getUsableSpace();
        if (freeBytes < SMALL_DISK_BYTES) {
            warnings.add("the disk of " + layout.data() + " has only " + ByteCount.of(freeBytes) + " free");
        }
        if (peers.isEmpty() && InetAddress.getByName(node.host()).isLoopbackAddress()) {
            warnings.add(node.host() + " is a loopback address, so no other machine can join");
        }
        return warnings;
    }

    /** What has failed in the running node. Pure. @param lacking the parts of which an earlier warning has told */
    static List<String> warnings(NodeTrial trial, Set<String> lacking) {
        if (!trial.silence().isEmpty()) {
            return List.of("the node has not tried its sandboxes (" + trial.silence() + "); 'lazuli doctor' does that again");
        }
        return trial.failures().stream().filter(failure -> !lacking.contains(failure.part()))
                .map(failure -> "this machine cannot " + failure.action() + ": " + failure.reason()).toList();
    }

    /** The parts of a {@link SandboxTrial} whose programs are not installed. */
    static Set<String> lackingParts() throws IOException {
        if (Programs.find("bwrap").isEmpty()) {
            return Set.of(SandboxTrial.SANDBOX, SandboxTrial.NETWORK, SandboxTrial.LAYER);
        }
        return lackingForNetworks().isEmpty() ? Set.of() : Set.of(SandboxTrial.NETWORK);
    }

    private static List<String> lackingForNetworks() throws IOException {
        Map<String, String> packages =
                Map.of("ip", "iproute2", "nft", "nftables", "slirp4netns", "slirp4netns", "nsenter", "util-linux");
        Path tun = Path.of("/dev/net/tun");
        // Root can open it in any case, but installs the node for another user.
        boolean usable = Files.isWritable(tun) && !Collections.disjoint(Files.getPosixFilePermissions(tun),
                Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE));
        return Stream.concat(packages.keySet().stream().filter(name -> Programs.find(name).isEmpty()).map(packages::get).sorted(),
                usable ? Stream.empty() : Stream.of("a " + tun + " that the node's user can open")).toList();
    }
}
