package io.lazuli.cli.install;

import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Root's service that forwards the ports 80 and 443, and runs keepalived. Its files lie where the node's user can create none.
 * Each step can be repeated.
 */
final class EdgeService {

    private static final String UNIT = "lazuli-edge.service";
    private static final Path SCRIPT = Path.of("/usr/local/libexec/lazuli-edge");
    private static final Path CONF = Path.of("/etc/lazuli-edge.conf");
    private static final Path UNIT_FILE = Path.of("/etc/systemd/system", UNIT);
    private static final Path LOG = Path.of("/var/log/lazuli-edge.log");
    /** The script writes it when its rules are loaded. */
    private static final Path PID_FILE = Path.of("/run/lazuli-edge/pid");
    private static final long START_TIMEOUT_SECONDS = 60;

    private EdgeService() {}

    /** Refuses a node that root does not install as the machine's own. */
    static void requireRoot(NodeLayout layout, String remedy) {
        if (!layout.system()) {
            throw new CliException("only root can serve the ports 80 and 443; run this with sudo and without --data" + remedy
                    + ". Nothing was changed");
        }
    }

    static boolean isInstalledFor(InetAddress virtualIp) throws IOException {
        return Files.exists(CONF) && Files.readAllLines(CONF).contains("virtual_ip=" + virtualIp.getHostAddress());
    }

    /**
     * Returns when the ports are forwarded. A service that runs with the same files is left alone.
     *
     * @param nodeData whose owner is the node's user
     * @return what the operator must do to keep it running, if anything
     */
    static Optional<String> install(EdgeMachine machine, Path nodeData) throws IOException {
        Map<Path, String> files = Map.of(SCRIPT, resource("lazuli-edge"), UNIT_FILE, resource(UNIT),
                CONF, machine.conf((Integer) Files.getAttribute(nodeData, "unix:uid")));
        for (Map.Entry<Path, String> file : files.entrySet()) {
            if (Files.notExists(file.getKey()) || !Files.readString(file.getKey()).equals(file.getValue())) {
                // The former files name the address that must be given up.
                stop();
                if (Files.notExists(file.getKey().getParent())) {
                    Programs.run("install", "-d", file.getKey().getParent());
                }
                SetupDirectory.replace(file.getKey(), file.getValue(), file.getKey().equals(SCRIPT) ? "rwxr-xr-x" : "rw-r--r--");
            }
        }
        Programs.run("bash", SCRIPT, "check");
        if (hasSystemd()) {
            Programs.run("systemctl", "daemon-reload");
            Programs.run("systemctl", "enable", "--now", UNIT);
        } else if (!isRunning()) {
            new ProcessBuilder(Programs.require("setsid"), "env", "-i", SCRIPT.toString(), "run").directory(new File("/"))
                    .redirectInput(new File("/dev/null")).redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
        }
        awaitStart();
        return hasSystemd() ? Optional.empty()
                : Optional.of("systemd does not run here, so let a service manager run this as root too:\n  " + SCRIPT + " run");
    }

    /** It does nothing on a machine without the service. */
    static void uninstall() throws IOException {
        stop();
        Programs.run("rm", "-f", UNIT_FILE.resolveSibling("multi-user.target.wants").resolve(UNIT), UNIT_FILE, SCRIPT, CONF, LOG);
    }

    private static void stop() throws IOException {
        if (hasSystemd() && Files.exists(UNIT_FILE)) {
            Programs.run("systemctl", "daemon-reload");
            Programs.run("systemctl", "stop", UNIT);
        }
        if (Files.exists(SCRIPT) && Files.exists(CONF)) {
            Programs.run("bash", SCRIPT, "stop");
        }
    }

    private static void awaitStart() throws IOException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (!isRunning()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(UNIT + " has not started within " + START_TIMEOUT_SECONDS + " s; see "
                        + (hasSystemd() ? "'journalctl -u " + UNIT + "'" : LOG) + ", and repeat this command");
            }
            Processes.pauseLong();
        }
    }

    private static boolean isRunning() throws IOException {
        String pid = Files.exists(PID_FILE) ? Files.readString(PID_FILE).strip() : "";
        return !pid.isEmpty() && ProcessHandle.of(Long.parseLong(pid)).filter(Processes::isRunning).isPresent();
    }

    private static boolean hasSystemd() {
        return NodeService.of(NodeLayout.SYSTEM) instanceof SystemdService;
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = EdgeService.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
