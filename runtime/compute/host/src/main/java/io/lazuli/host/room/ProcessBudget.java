package io.lazuli.host.room;

import io.lazuli.host.SandboxLimits;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the processes that a node may have are divided between it and its sandboxes. Threads count as processes. Pure.
 *
 * @param total the lowest limit that binds the node
 * @param setting {@code lazuli.host.sandbox.max-processes}
 * @param hasRlimit whether the node can set {@code RLIMIT_NPROC}, and the kernel counts it for each user namespace
 * @param root whether the node runs as root
 */
record ProcessBudget(long total, int setting, boolean hasRlimit, boolean root) {

    /** The highest {@code pid_max} of Linux. */
    private static final long MAX_PIDS = 1 << 22;
    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})");
    /** Before this release {@code RLIMIT_NPROC} counts all processes of a user, also those of the node. */
    private static final int FIRST_MAJOR = 5;
    private static final int FIRST_MINOR = 14;

    /** Blocks. */
    static ProcessBudget detect(Kernel kernel, Optional<OwnCgroup> pids, int setting) {
        long total = Stream.of(Kernel.number(kernel.readOrEmpty(Path.of("/proc/self/limits")), "Max processes"),
                        Kernel.parse(kernel.readOrEmpty(Path.of("/proc/sys/kernel/threads-max"))),
                        Kernel.parse(kernel.readOrEmpty(Path.of("/proc/sys/kernel/pid_max"))),
                        pids.map(own -> own.processLimit(kernel)).orElse(OptionalLong.empty()))
                .flatMapToLong(OptionalLong::stream).reduce(MAX_PIDS, Math::min);
        boolean root = kernel.readOrEmpty(Path.of("/proc/self/status")).contains("\nUid:\t0\t");
        return new ProcessBudget(total, setting,
                countsByNamespace(System.getProperty("os.version")) && kernel.exists(Path.of(SandboxLimits.PRLIMIT)), root);
    }

    static boolean countsByNamespace(String kernelRelease) {
        Matcher release = RELEASE.matcher(kernelRelease);
        if (!release.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(release.group(1));
        return major > FIRST_MAJOR || (major == FIRST_MAJOR && Integer.parseInt(release.group(2)) >= FIRST_MINOR);
    }

    /** The kernel refuses one sandbox more than this. */
    int perSandbox() {
        return (int) Math.min(setting, total / 2);
    }

    /** The kernel refuses all sandboxes together more than this. */
    long shared() {
        return total * 3 / 4;
    }

    /** Empty where that limit would not bind: bubblewrap's sandboxes have the node's user, and root is exempt. */
    Optional<SandboxLimits.Processes> rlimitOf(SandboxKind kind) {
        return hasRlimit && (!root || kind == SandboxKind.CONTAINER)
                ? Optional.of(new SandboxLimits.Processes(perSandbox(), shared())) : Optional.empty();
    }

    /** Why {@link #rlimitOf} is empty. */
    String rlimitProblem() {
        return hasRlimit ? "the node runs as root" : "Linux is older than 5.14 or " + SandboxLimits.PRLIMIT + " is missing";
    }

    /**
     * Whether the node kills a sandbox that the kernel has not held back. The margin is for the processes around it, and for an
     * image with several users, each of which has the limit.
     */
    boolean isFarAboveLimit(long processes) {
        return processes > 2L * perSandbox();
    }

    /**
     * The sandbox to kill before the shared limit stops the forks of all: the largest of the project that has most. It is empty
     * while all together have at most two thirds of the total.
     */
    <T> Optional<T> victim(Collection<T> sandboxes, Function<T, String> project, ToLongFunction<T> processes) {
        if (sandboxes.stream().mapToLong(processes).sum() <= total * 2 / 3) {
            return Optional.empty();
        }
        Map<String, List<T>> byProject = sandboxes.stream().collect(Collectors.groupingBy(project));
        return byProject.values().stream().max(Comparator.comparingLong(own -> own.stream().mapToLong(processes).sum()))
                .flatMap(own -> own.stream().max(Comparator.comparingLong(processes)));
    }
}
