package io.lazuli.host.room;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceStatus;
import io.lazuli.host.NodeCapacity;
import io.lazuli.host.NodeUse;
import io.lazuli.host.ResourceSettings;
import io.lazuli.host.Resources;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The memory and CPU of one node, and the programs and role hosts that use them. Thread-safe. */
public final class NodeResources {

    private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);
    /** While the kernel does not enforce a memory limit, the node polls this many times in a sample interval. */
    private static final int WATCHES_PER_SAMPLE = 5;

    private final Kernel kernel;
    private final ResourceSettings settings;
    private final NodeCapacity capacity;
    private final Cgroups cgroups;
    private final boolean hasProc;
    /** Only for the thread that samples. */
    private final ProcessTrees trees;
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
        this.cgroups = new Cgroups(kernel, own, prefix, ProcessHandle.current().pid(), capacity, machine);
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

    /** Which limits of what runs now the kernel does not enforce, and why; empty if it enforces all. Returns at once. */
    public String limitProblem() {
        Map<Controller, String> problems = new EnumMap<>(Controller.class);
        consumers.forEach(consumer -> problems.putAll(consumer.problems()));
        return problems.isEmpty() ? "" : problems.keySet().stream().map(this::consequence).collect(Collectors.joining(" and "))
                + ": " + problems.values().iterator().next();
    }

    private String consequence(Controller controller) {
        return switch (controller) {
            case MEMORY -> hasProc ? "memory is only watched" : "memory is not limited";
            case CPU -> "CPU is not capped";
        };
    }

    /** Samples all consumers, and kills those that exceed their memory limit. Blocks. */
    Duration sample(long nowNanos) throws IOException {
        Duration interval = interval();
        List<ResourceConsumer> present = List.copyOf(consumers);
        if (hasProc && !present.isEmpty()) {
            Map<Long, List<ProcessStat>> living =
                    trees.look(present.stream().flatMap(ResourceConsumer::rootPids).collect(Collectors.toSet()));
            present.forEach(consumer -> consumer.sample(consumer.rootPids()
                    .flatMap(root -> living.getOrDefault(root, List.of()).stream()).toList(), nowNanos, interval));
        }
        return present.stream().anyMatch(ResourceConsumer::isWatched) ? interval.dividedBy(WATCHES_PER_SAMPLE) : interval;
    }

    Duration interval() {
        return Duration.ofMillis(settings.sampleIntervalMillis());
    }

    Cgroup confine(Controller controller, String name, int limit, List<Long> pids) throws IOException {
        if (!settings.cgroups()) {
            throw new IOException("lazuli.host.room.cgroups is off");
        }
        return cgroups.confine(controller, name, limit, pids);
    }

    /** Returns the reason of the refusal, and logs it if it is new. */
    String noteRefusal(Controller controller, IOException refusal) {
        String why = refusal instanceof AccessDeniedException ? "the node may not write " + refusal.getMessage()
                : refusal instanceof NoSuchFileException ? refusal.getMessage() + " is missing" : refusal.getMessage();
        if (!why.equals(logged.put(controller, why))) {
            LOG.warn("For builds and roles with 'resources' on this node, {}: {}", consequence(controller), why);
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
