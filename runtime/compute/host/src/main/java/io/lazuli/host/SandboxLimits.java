package io.lazuli.host;

import java.util.Optional;

/**
 * The limits that one sandbox or container gets when it is made.
 *
 * @param tmpfsBytes the size of the tmpfs that holds {@code /dev/shm}
 * @param processes empty where {@code RLIMIT_NPROC} does not count the sandbox apart
 */
public record SandboxLimits(long tmpfsBytes, Optional<Processes> processes) {

    /** It is part of util-linux, and has this path in sandboxes too. */
    public static final String PRLIMIT = "/usr/bin/prlimit";

    /**
     * Values of {@code RLIMIT_NPROC}. Threads count as processes.
     *
     * @param own is set inside the sandbox's user namespace, where it counts only that namespace
     * @param shared is set before that namespace is made. The kernel remembers it, and refuses a fork inside while the namespace
     *     above has so many processes. It does not bind the node, which keeps the rest
     */
    public record Processes(long own, long shared) {}
}
