package io.lazuli.host.room;

import io.lazuli.host.ResourceSettings;
import io.lazuli.host.SandboxLimits;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Resources;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The memory, CPU and processes of one node, and the programs and role hosts that use them. Thread-safe. */
public final class NodeResources {

    private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);
    /** While the kernel does not enforce a memory limit, the node polls this many times in a sample interval. */
    private static final int WATCHES_PER_SAMPLE = 5;
    /** After so many sample intervals the mounts of unchanged processes are read again, and inodes are counted. */
    private static final int INTERVALS_PER_RESCAN = 5;
    /** For a small node, which offers next to nothing but runs roles without {@code resources}. */
    private static final long MIN_DEFAULT_TMPFS_BYTES = 256L << 20;

    private final Kernel kernel;
    private final ResourceSettings settings;
    private final NodeCapacity capacity;
    private final Cgroups cgroups;
    private final boolean hasProc;
    private final ProcessBudget budget;
    private final TmpfsStatTool statTool = new TmpfsStatTool();
    /** Only for the thread that samples, as the next two. */
    private final ProcessTrees trees;
    private long rescannedNanos;
    private long statCalledNanos;
    /** Why the kernel has not limited the processes of the last sandbox that needed a cgroup for that; else empty. */
    private volatile String processProblem = "";
    /** Bounded by the instances and runs of the node. */
    private final Set<ResourceConsumer> consumers = ConcurrentHashMap.newKeySet();
    private final Map<Controller, String> logged = new ConcurrentHashMap<>();
    private final AtomicLong admitted = new AtomicLong();

    /** Detects the node's capacity, and removes the cgroups that it left when it was killed. Blocks. */
    public NodeResources(ResourceSettings settings, Path dataDirectory) {
        String prefix = Cgroups.prefix(dataDirectory.toAbsolutePath().normalize());
        this.kernel = Kernel.THIS;
        Map<Controller, OwnCgroup> own = Cgroups.findOwn(kernel, prefix);
        MachineSize machine = MachineSize.of(kernel, own);
        this.settings = settings;
        this.capacity = machine.offer(settings, Runtime.getRuntime().maxMemory());
        this.budget = ProcessBudget.detect(kernel, Optional.ofNullable(own.get(Controller.PIDS)), settings.maxSandboxProcesses());
        this.cgroups = new Cgroups(kernel, own, prefix, ProcessHandle.current().pid(), capacity, machine, budget.shared());
        this.hasProc = ProcessStat.read(kernel, ProcessHandle.current().pid()).isPresent();
        this.trees = new ProcessTrees(kernel);
        cgroups.removeAll();
        LOG.info("Of {} MiB and {} millicores, this node offers {} MiB and {} millicores to roles", machine.memoryBytes() >> 20,
                machine.cpuMillicores(), capacity.memoryMib(), capacity.cpuMillicores());
    }

    public NodeCapacity capacity() {
        return capacity;
    }

    /**
     * For a process that is about to start. It counts from {@link ResourceConsumer#enter} until it is closed. Returns at once.
     */
    public ResourceConsumer admit(InstanceKey key, Resources limits) {
        return new ResourceConsumer(
                this, kernel, cgroups, key, key.deployment() + "." + key.role() + "-" + admitted.incrementAndGet(), limits);
    }

    /** From the last sample. Instances that report the same process get equal shares of it. Returns at once. */
    public List<NodeUse.InstanceUse> useOf(List<InstanceStatus> instances) {
        Map<Long, List<InstanceStatus>> byPid = instances.stream().collect(Collectors.groupingBy(InstanceStatus::pid));
        List<NodeUse.InstanceUse> uses = new ArrayList<>();
        for (ResourceConsumer consumer : consumers) {
            List<InstanceStatus> sharing = byPid.getOrDefault(consumer.codePid(), List.of());
            int count = sharing.size();
            consumer.use().ifPresent(use -> sharing.forEach(instance -> uses.add(new NodeUse.InstanceUse(
                    instance.key(), instance.generation(), use.cpuMillicores() / count, use.residentBytes() / count, count,
                    instance.pid()))));
        }
        return uses;
    }

    /** The instance or run that each process belongs to, by its pid and from the last sample. Blocks. */
    public Map<Long, InstanceKey> processes() {
        Map<Long, InstanceKey> keys = new HashMap<>();
        consumers.forEach(consumer -> consumer.pids().forEach(pid -> keys.put(pid, consumer.key())));
        return keys;
    }

    /** Which limits the kernel does not enforce, and why; empty if it enforces all. Returns at once. */
    public String limitProblem() {
        Map<Controller, String> problems = new EnumMap<>(Controller.class);
        consumers.forEach(consumer -> problems.putAll(consumer.problems()));
        String ofRoles = problems.isEmpty() ? ""
                : problems.keySet().stream().map(this::consequence).collect(Collectors.joining(" and "))
                        + ": " + problems.values().iterator().next();
        return Stream.of(ofRoles, processProblem).filter(problem -> !problem.isEmpty()).collect(Collectors.joining("; "));
    }

    private String consequence(Controller controller) {
        return switch (controller) {
            case MEMORY -> hasProc ? "memory is only watched" : "memory is not limited";
            case CPU -> "CPU is not capped";
            case PIDS -> "the number of processes in sandboxes is only watched";
        };
    }

    /** Samples all consumers, and kills those that exceed their limits. Blocks. */
    Duration sample(long nowNanos) throws IOException {
        Duration interval = interval();
        List<ResourceConsumer> present = List.copyOf(consumers);
        if (hasProc && !present.isEmpty()) {
            Map<Long, List<ProcessStat>> living =
                    trees.look(present.stream().flatMap(ResourceConsumer::rootPids).collect(Collectors.toSet()));
            boolean rescan = Math.abs(nowNanos - rescannedNanos) >= interval.toNanos() * INTERVALS_PER_RESCAN;
            rescannedNanos = rescan ? nowNanos : rescannedNanos;
            present.forEach(consumer -> consumer.sample(consumer.rootPids()
                    .flatMap(root -> living.getOrDefault(root, List.of()).stream()).toList(), nowNanos, interval, rescan));
            callStat(present, nowNanos, rescan);
            budget.victim(present, ResourceConsumer::project, ResourceConsumer::sandboxedProcesses)
                    .ifPresent(ResourceConsumer::killForNodesProcesses);
        }
        return present.stream().anyMatch(ResourceConsumer::isWatched) ? interval.dividedBy(WATCHES_PER_SAMPLE) : interval;
    }

    /** A cgroup counts inodes itself, and the kernel needs no path. So only a watched limit is worth a process. */
    private void callStat(List<ResourceConsumer> present, long nowNanos, boolean rescan) {
        Set<String> closed = watchedPaths(present, TmpfsMount.Access.BY_TOOL);
        if (rescan || (!closed.isEmpty() && Math.abs(nowNanos - statCalledNanos) >= interval().toNanos())) {
            statCalledNanos = nowNanos;
            statTool.refresh(watchedPaths(present, TmpfsMount.Access.DIRECT), closed);
        }
    }

    private static Set<String> watchedPaths(List<ResourceConsumer> present, TmpfsMount.Access access) {
        return present.stream().filter(ResourceConsumer::isWatched).flatMap(consumer -> consumer.tmpfsPaths(access).stream())
                .collect(Collectors.toSet());
    }

    ProcessBudget budget() {
        return budget;
    }

    SandboxTmpfs newTmpfs() {
        return new SandboxTmpfs(statTool);
    }

    /** A tmpfs keeps its size, so that of a role host cannot follow its limit. */
    SandboxLimits limitsOf(SandboxKind kind, Resources limits) {
        long limitBytes = (long) limits.memoryMib() << 20;
        long defaultBytes = Math.max(MIN_DEFAULT_TMPFS_BYTES, ((long) capacity.memoryMib() << 20) / 2);
        return new SandboxLimits(
                limitBytes == 0 || kind == SandboxKind.ROLE_HOST ? Math.max(limitBytes, defaultBytes) : limitBytes,
                budget.rlimitOf(kind));
    }

    /** For a sandbox that {@code RLIMIT_NPROC} does not bind. It is empty if the node gets no such group. */
    Optional<Cgroup> confineProcesses(String name, boolean hasResources, List<Long> pids) {
        try {
            requireCgroups();
            Cgroup group = hasResources ? cgroups.confine(Controller.PIDS, name, budget.perSandbox(), pids)
                    : cgroups.confineProcessesOnly(name, budget.perSandbox(), pids);
            processProblem = "";
            return Optional.of(group);
        } catch (IOException e) {
            processProblem =
                    consequence(Controller.PIDS) + ": " + budget.rlimitProblem() + ", and " + noteRefusal(Controller.PIDS, e);
            return Optional.empty();
        }
    }

    Duration interval() {
        return Duration.ofMillis(settings.sampleIntervalMillis());
    }

    Cgroup confine(Controller controller, String name, int limit, List<Long> pids) throws IOException {
        requireCgroups();
        return cgroups.confine(controller, name, limit, pids);
    }

    private void requireCgroups() throws IOException {
        if (!settings.cgroups()) {
            throw new IOException("lazuli.host.room.cgroups is off");
        }
    }

    /** Returns the reason of the refusal, and logs it if it is new. */
    String noteRefusal(Controller controller, IOException refusal) {
        String why = refusal instanceof AccessDeniedException ? "the node may not write " + refusal.getMessage()
                : refusal instanceof NoSuchFileException ? refusal.getMessage() + " is missing" : refusal.getMessage();
        if (!why.equals(logged.put(controller, why))) {
            LOG.warn("For builds and roles on this node, {}: {}", consequence(controller), why);
        }
        return why;
    }

    void add(ResourceConsumer consumer) {
        consumers.add(consumer);
    }

    void remove(ResourceConsumer consumer) {
        consumers.remove(consumer);
    }

    /** Kills all processes in the node's cgroups, and removes the cgroups. Blocks. */
    void vacate() {
        cgroups.removeAll();
    }
}
