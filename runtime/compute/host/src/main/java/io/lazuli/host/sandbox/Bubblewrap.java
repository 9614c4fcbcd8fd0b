package io.lazuli.host.sandbox;

import io.lazuli.host.SandboxLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How bubblewrap is called on this node. Pure.
 *
 * @param command with the options that all sandboxes have
 * @param sizesTmpfs whether it takes {@code --size}, which it does from 0.7 on and not in setuid mode
 */
record Bubblewrap(List<String> command, boolean sizesTmpfs) {

    /** Only {@code --dev} mounts a devpts, and its tmpfs takes no size. So it is mounted here, read-only. */
    private static final String PLAIN_DEV = "/dev/.pty";
    private static final List<String> DEVICES = List.of("null", "zero", "full", "random", "urandom", "tty");
    /** The targets by the names in {@code /dev}. */
    private static final Map<String, String> LINKS = Map.of("stdin", "/proc/self/fd/0", "stdout", "/proc/self/fd/1",
            "stderr", "/proc/self/fd/2", "fd", "/proc/self/fd", "core", "/proc/kcore", "pts", PLAIN_DEV + "/pts",
            "ptmx", "pts/ptmx");
    /**
     * Pid 1 gets the limit too, because the code can control it as a debugger. AppArmor refuses this where pid 1 has another
     * profile than the code, as on Ubuntu. The shared limit and the node's watch then hold it.
     */
    private static final String LIMIT_INSIDE =
            SandboxLimits.PRLIMIT + " --pid 1 \"$0\" 2>/dev/null; exec " + SandboxLimits.PRLIMIT + " \"$0\" -- \"$@\"";

    /**
     * The whole command line.
     *
     * @param prefix the words that lead into its network and its overlay
     */
    List<String> commandLine(List<String> prefix, SandboxLimits limits, List<String> options, List<String> inside) {
        // It goes before the prefix, because an overlay makes the first user namespace.
        List<String> sharedLimit = limits.processes()
                .map(limit -> List.of(SandboxLimits.PRLIMIT, "--nproc=" + limit.shared(), "--")).orElse(List.of());
        List<String> ownLimit = limits.processes()
                .map(limit -> List.of("/bin/sh", "-c", LIMIT_INSIDE, "--nproc=" + limit.own())).orElse(List.of());
        return Stream.of(sharedLimit, prefix, command, devOptions(limits.tmpfsBytes()), options,
                List.of("--remount-ro", "/", "--"), ownLimit, List.of("setsid"), inside).flatMap(List::stream).toList();
    }

    /** Both ways give one writable tmpfs for {@code /dev} and {@code /dev/shm}, which no change of modes hides from the node. */
    private List<String> devOptions(long tmpfsBytes) {
        if (!sizesTmpfs) {
            return List.of("--dev", "/dev");
        }
        List<String> options = new ArrayList<>(List.of("--size", Long.toString(tmpfsBytes), "--tmpfs", "/dev",
                "--dir", "/dev/shm", "--dev", PLAIN_DEV, "--remount-ro", PLAIN_DEV));
        DEVICES.forEach(name -> options.addAll(List.of("--dev-bind", "/dev/" + name, "/dev/" + name)));
        LINKS.forEach((name, target) -> options.addAll(List.of("--symlink", target, "/dev/" + name)));
        return options;
    }
}
