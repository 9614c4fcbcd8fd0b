package io.lazuli.cli.install;

import com.typesafe.config.Config;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.StandardPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Brings the cloud's standard ports to the machine of an installed edge node. */
record EdgeSetup(EdgeMachine machine, Path nodeData) {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final long READY_TIMEOUT_SECONDS = 60;

    /** Empty if the node is no edge node, or if its cloud does not use the ports. */
    static Optional<EdgeSetup> of(InstalledNode node) {
        Config config = node.config();
        return StandardPorts.of(config).filter(any -> isEdge(config)).map(ports -> new EdgeSetup(
                EdgeMachine.of(config, ports.virtualIp()), node.directory().resolve(config.getString("lazuli.node.data-dir"))));
    }

    static boolean isEdge(Config config) {
        return config.getStringList("lazuli.node.roles").contains(MemberFacts.EDGE);
    }

    /** Asks each node, because the one that answers the status may not know of the address yet. */
    static boolean isHeld(String address, AdminClient admin) {
        return admin.call(StatusApi.STATUS).nodes().stream()
                .filter(node -> node.state().equals("up") && node.roles().contains(MemberFacts.EDGE))
                .anyMatch(node -> address.equals(heldBy(node.id(), admin)));
    }

    private static String heldBy(String node, AdminClient admin) {
        try {
            return admin.call(DiagnosisApi.ASK, new DiagnosisApi.Question(node, StatusApi.VirtualIp.TOPIC, "", 0L)).path("held")
                    .asText();
        } catch (AdminException withoutAddress) {
            return "";
        }
    }

    /** Returns what the operator must know, in whole lines. */
    String install() throws IOException {
        return EdgeService.install(machine, nodeData).map(advice -> advice + "\n").orElse("") + machine.firewallAdvice() + "\n";
    }

    /** Returns when port 443 of this machine leads to the node, and exactly one node holds the virtual address. */
    void awaitReady(AdminClient admin) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_TIMEOUT_SECONDS);
        for (Optional<String> problem = problem(admin); problem.isPresent(); problem = problem(admin)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(problem.get() + ". Then repeat this command");
            }
            Processes.pauseLong();
        }
    }

    private Optional<String> problem(AdminClient admin) {
        InetSocketAddress https = new InetSocketAddress(machine.listen().isAnyLocalAddress()
                ? "127.0.0.1" : machine.listen().getHostAddress(), StandardPorts.HTTPS);
        try (Socket socket = new Socket()) {
            socket.connect(https, CONNECT_TIMEOUT_MILLIS);
            return machine.virtualIp().flatMap(any -> Optional.ofNullable(admin.call(StatusApi.STATUS).virtualIp()))
                    .flatMap(StatusApi.VirtualIp::problem);
        } catch (IOException e) {
            return Optional.of(
                    "port 443 of this machine does not lead to its node (" + e.getMessage() + "); see 'lazuli status'");
        } catch (AdminException | CliException e) {
            return Optional.of("the cloud does not tell who holds the virtual address: " + e.getMessage());
        }
    }
}
