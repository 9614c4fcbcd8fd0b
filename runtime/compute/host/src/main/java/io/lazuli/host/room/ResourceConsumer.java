package io.lazuli.host.room;

import io.lazuli.host.SandboxLimits;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Resources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The usage and the limits of one program, role host or build. It is thread-safe. Its methods block, except
 * {@link #use}.
 */
public final class ResourceConsumer implements AutoCloseable {

    /** What a shell gives for SIGKILL. A start script can exit with 0 although its server was killed. */
    public static final int KILLED_CODE = 137;

    private static final Logger LOG = LoggerFactory.getLogger(ResourceConsumer.class);
    private static final long CORE = 1_000;

    /** The total usage of its processes. */
    record Use(int cpuMillicores, long residentBytes) {}

    private record CpuMark(long cpuMillis, long atNanos) {}

    private final NodeResources nodeResources;
    private final Kernel kernel;
    private final Cgroups cgroups;
    private final InstanceKey key;
    private final String name;
    /** All below is guarded by this object, unless it is volatile. */
    private final Map<Controller, Cgroup> groups = new EnumMap<>(Controller.class);
    private volatile Resources limits;
    private volatile long rootPid;
    /** The roots of its sessions. */
    private final Set<ProcessHandle> joined = ConcurrentHashMap.newKeySet();
    private volatile long codePid;
    private volatile Optional<Use> use = Optional.empty();
    private volatile Map<Controller, String> problems = Map.of();
    private List<ProcessStat> processes = List.of();
    /** Null before the first sample. */
    private CpuMark mark;
    private Optional<String> overrun = Optional.empty();
    private String remedy = "raise 'resources.memory', or look for a leak";
    private boolean closed;
    /** Present for a sandbox. */
    private Optional<SandboxTmpfs> tmpfs = Optional.empty();
    private String project = "";
    private boolean needsPidsGroup;

    ResourceConsumer(NodeResources nodeResources, Kernel kernel, Cgroups cgroups, InstanceKey key, String name,
            Resources limits) {
        this.nodeResources = nodeResources;
        this.kernel = kernel;
        this.cgroups = cgroups;
        this.key = key;
        this.name = name;
        this.limits = limits;
    }

    public boolean isLimited() {
        return limits.isSet();
    }

    /**
     * Declares that its processes run in a sandbox, and returns the limits that this must be made with. To be called before
     * {@link #enter}.
     */
    public synchronized SandboxLimits sandboxed(SandboxKind kind, String ofProject) {
        SandboxLimits ofSandbox = nodeResources.limitsOf(kind, limits);
        tmpfs = Optional.of(nodeResources.newTmpfs());
        project = ofProject;
        needsPidsGroup = ofSandbox.processes().isEmpty();
        return ofSandbox;
    }

    /**
     * To be called once, while the processes wait and before any code of the role has run. So no child escapes.
     *
     * @param root the process that the node has started
     * @param code the process whose pid the instances report; in a sandbox it is below the root
     */
    public synchronized void enter(ProcessHandle root, ProcessHandle code) {
        rootPid = root.pid();
        codePid = code.pid();
        if (isLimited() || needsPidsGroup) {
            List<Long> pids = Stream.concat(Stream.of(root), root.descendants()).map(ProcessHandle::pid).toList();
            Map<Controller, String> refused = new EnumMap<>(Controller.class);
            for (Controller controller : Controller.values()) {
                try {
                    if (controller.limitIn(limits) > 0) {
                        groups.put(controller, nodeResources.confine(controller, name, controller.limitIn(limits), pids));
                    }
                } catch (IOException e) {
                    refused.put(controller, nodeResources.noteRefusal(controller, e));
                }
            }
            problems = refused;
            if (needsPidsGroup) {
                nodeResources.confineProcesses(name, isLimited(), pids).ifPresent(group -> groups.put(Controller.PIDS, group));
            }
        }
        nodeResources.add(this);
    }

    /** Adds a further process with its descendants. They wait, as for {@link #enter}. */
    public synchronized void join(ProcessHandle root) throws IOException {
        if (closed) {
            throw new IOException("the program has ended");
        }
        for (Cgroup group : groups.values()) {
            for (ProcessHandle process : Stream.concat(Stream.of(root), root.descendants()).toList()) {
                group.add(process.pid());
            }
        }
        joined.removeIf(earlier -> !earlier.isAlive());
        joined.add(root);
    }

    /** For code whose process has started only after {@link #enter}. */
    public void reportAs(long pid) {
        codePid = pid;
    }

    /** The directories of its groups, by the names of their controllers. */
    public synchronized Map<String, Path> cgroups() {
        return groups.entrySet().stream()
                .collect(Collectors.toMap(group -> group.getKey().word(), group -> group.getValue().directory()));
    }

    /** The file {@code cgroup.freeze} of its group, if it has one with cgroup v2. */
    public synchronized Optional<Path> freezeFile() {
        return groups.values().stream().map(group -> group.directory().resolve("cgroup.freeze")).filter(kernel::exists).findAny();
    }

    /** Raises the limits that it has. They are never lowered, because a JVM does not give memory back when an instance leaves. */
    public synchronized void raise(Resources wanted) {
        Resources before = limits;
        limits = new Resources(
                raised(before.memoryMib(), wanted.memoryMib()), raised(before.cpuMillicores(), wanted.cpuMillicores()));
        groups.forEach((controller, group) -> {
            try {
                if (controller.limitIn(limits) > controller.limitIn(before)) {
                    cgroups.limit(controller, group, controller.limitIn(limits));
                }
            } catch (IOException e) {
                LOG.warn("The limit of {} in {} cannot be raised: {}", controller.word(), group.directory(), e.toString());
            }
        });
    }

    private static int raised(int limit, int wanted) {
        return limit == 0 ? 0 : Math.max(limit, wanted);
    }

    /** Why it was killed for its memory or its number of processes, in one line for people; empty if it was not. */
    public synchronized Optional<String> overrun() {
        Cgroup group = groups.get(Controller.MEMORY);
        try {
            if (overrun.isEmpty() && group != null && group.exists() && group.hasOomKill()) {
                overrun = Optional.of(group.hasReachedMemoryLimit() ? atLimit("the kernel")
                        : "out of memory: the node had none left for its roles, and the kernel killed it below its limit of "
                                + limits.memoryMib() + " MiB");
            }
        } catch (IOException e) {
            LOG.warn("Cannot tell whether {} ran out of memory: {}", group.directory(), e.toString());
        }
        return overrun;
    }

    /** Replaces the advice of {@link #overrun}, for code whose limit is not a role's. */
    public synchronized void setRemedy(String other) {
        remedy = other;
    }

    private String atLimit(String killer) {
        return "out of memory: " + killer + " killed it at its limit of " + limits.memoryMib()
                + " MiB; " + remedy;
    }

    /**
     * Takes a sample, and kills all its processes if it has overrun a limit. CPU is a mean over the window at least.
     *
     * @param rescan as for {@link SandboxTmpfs#measure}
     */
    synchronized void sample(List<ProcessStat> living, long nowNanos, Duration window, boolean rescan) {
        if (closed) {
            return;
        }
        processes = living;
        // The root's children come first. They are the node's own, and see the mounts of the sandbox whatever its code does.
        List<Long> pids = living.stream().sorted(Comparator.comparing(process -> process.parent() != rootPid))
                .map(ProcessStat::pid).toList();
        ProcessMemory resident =
                pids.stream().map(pid -> ProcessMemory.resident(kernel, pid)).reduce(ProcessMemory.NONE, ProcessMemory::plus);
        long tmpfsBytes = tmpfs.map(mounts -> mounts.measure(pids, rescan)).orElse(0L);
        CpuMark now = new CpuMark(living.stream().mapToLong(ProcessStat::cpuMillis).sum(), nowNanos);
        if (mark == null) {
            mark = now;
        } else if (nowNanos - mark.atNanos() >= window.toNanos()) {
            // The sum falls when a process ends for which none of the others waits.
            long spentNanos = Duration.ofMillis(Math.max(0, now.cpuMillis() - mark.cpuMillis())).toNanos();
            int millicores = (int) (spentNanos * CORE / (nowNanos - mark.atNanos()));
            use = Optional.of(new Use(millicores, resident.leastBytesWith(tmpfsBytes)));
            mark = now;
        }
        if (overrun.isEmpty() && isWatched() && exceedsMemory(pids, resident, tmpfsBytes)) {
            overrun = Optional.of(atLimit("the node"));
        }
        if (overrun.isEmpty() && nodeResources.budget().isFarAboveLimit(sandboxedProcesses())) {
            overrun = Optional.of("too many processes: the node killed it above its limit of "
                    + nodeResources.budget().perSandbox() + " processes and threads; see lazuli.host.sandbox.max-processes");
        }
        if (overrun().isPresent()) {
            killAll();
        }
    }

    /** Each sum is dearer and lower than the one before: forked workers share pages, and the files of a tmpfs may be mapped. */
    private boolean exceedsMemory(List<Long> pids, ProcessMemory resident, long tmpfsBytes) {
        long leftBytes = ((long) limits.memoryMib() << 20) - tmpfsBytes;
        if (resident.bytes() <= leftBytes
                || pids.stream().mapToLong(pid -> ProcessMemory.held(kernel, pid).bytes()).sum() <= leftBytes) {
            return false;
        }
        if (tmpfsBytes == 0) {
            return true;
        }
        // The files are measured again, because their pages may have been freed or copied to the heap meanwhile.
        SandboxTmpfs mounts = tmpfs.orElseThrow();
        long heldBytes = pids.stream().mapToLong(pid -> ProcessMemory.heldBytesBeside(kernel, pid, mounts.devices())).sum();
        return heldBytes + Math.min(tmpfsBytes, mounts.measure(pids, false)) > (long) limits.memoryMib() << 20;
    }

    /** Its processes and threads at the last sample. They are 0 outside a sandbox. */
    synchronized long sandboxedProcesses() {
        return tmpfs.isEmpty() || closed ? 0 : processes.stream().mapToLong(ProcessStat::threads).sum();
    }

    synchronized String project() {
        return project;
    }

    synchronized List<String> tmpfsPaths(TmpfsMount.Access access) {
        return tmpfs.map(mounts -> mounts.paths(access)).orElse(List.of());
    }

    /** Ends it, so that other projects can still start processes. */
    synchronized void killForNodesProcesses() {
        if (!closed) {
            overrun = overrun.or(() -> Optional.of("too many processes: the node had few left and killed it, because project "
                    + project + " had the most; it had " + sandboxedProcesses() + " processes and threads"));
            killAll();
        }
    }

    private void killAll() {
        processes.forEach(process -> kernel.kill(process.pid()));
        for (Cgroup group : groups.values()) {
            try {
                group.killAll();
            } catch (IOException e) {
                LOG.warn("Cannot kill the processes in {}: {}", group.directory(), e.toString());
            }
        }
    }

    /** Whether the node enforces its memory limit by polling, because it has no cgroup for it. */
    boolean isWatched() {
        return problems.containsKey(Controller.MEMORY);
    }

    /** Why it has no cgroup for a limit. */
    Map<Controller, String> problems() {
        return problems;
    }

    InstanceKey key() {
        return key;
    }

    /** As of the last sample. */
    synchronized List<Long> pids() {
        return processes.stream().map(ProcessStat::pid).toList();
    }

    Stream<Long> rootPids() {
        return Stream.concat(Stream.of(rootPid), joined.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::pid));
    }

    long codePid() {
        return codePid;
    }

    /** Empty until it has been sampled twice. */
    Optional<Use> use() {
        return use;
    }

    /** What is left in its cgroups is killed. */
    @Override
    public void close() {
        boolean hasGroups;
        synchronized (this) {
            hasGroups = isLimited() || needsPidsGroup;
            closed = true;
            groups.clear();
        }
        nodeResources.remove(this);
        if (hasGroups) {
            cgroups.remove(name);
        }
    }
}
