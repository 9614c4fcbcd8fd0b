package io.lazuli.host.room;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * A group that this node has made, with the files of both versions. Blocks.
 *
 * @param unified whether it is of cgroup v2
 */
record Cgroup(Kernel kernel, boolean unified, Path directory) {

    static final String PROCESSES = "cgroup.procs";

    private static final long PERIOD_MICROS = 100_000;
    /** The kernel takes no quota below a millisecond. */
    private static final long MIN_QUOTA_MICROS = 1_000;
    private static final long CORE = 1_000;
    /** A core weighs as much as a group that says nothing. */
    private static final long WEIGHT_OF_CORE = 100;
    private static final long MAX_WEIGHT = 10_000;
    private static final long SHARES_OF_CORE = 1_024;
    private static final long MIN_SHARES = 2;
    private static final long MAX_SHARES = 262_144;
    /** The kernel charges in batches, so the peak can stay a little below the limit that was hit. */
    private static final int PEAK_PERCENT = 90;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 300;

    Cgroup child(String name) {
        return new Cgroup(kernel, unified, directory.resolve(name));
    }

    boolean exists() {
        return kernel.exists(directory);
    }

    void make() throws IOException {
        if (!exists()) {
            kernel.makeGroup(directory);
        }
    }

    /** Lets the groups below this one have limits of the controller, and counts them for this one. */
    void handDown(Controller controller) throws IOException {
        if (unified) {
            write("cgroup.subtree_control", "+" + controller.word());
        } else if (controller == Controller.MEMORY && read("memory.use_hierarchy").equals("0")) {
            write("memory.use_hierarchy", "1");
        }
    }

    /** Sets a first limit or raises it. Swap is forbidden, because a leak would go on there. */
    void limitMemory(int mib) throws IOException {
        long bytes = (long) mib << 20;
        if (unified) {
            write("memory.max", bytes);
            writeIfThere("memory.swap.max", 0);
            return;
        }
        // The limit with swap must never be below the one without.
        if (bytes > Kernel.parse(read("memory.limit_in_bytes")).orElse(Long.MAX_VALUE)) {
            writeIfThere("memory.memsw.limit_in_bytes", bytes);
        }
        write("memory.limit_in_bytes", bytes);
        writeIfThere("memory.memsw.limit_in_bytes", bytes);
        write("memory.swappiness", 0);
        // A group inherits a disabled OOM killer, and its processes would then hang at the limit.
        write("memory.oom_control", 0);
    }

    /** With v1, and with v2 before Linux 4.19, the kernel kills one process and the node the rest. */
    void dieTogether() throws IOException {
        if (unified) {
            writeIfThere("memory.oom.group", 1);
        }
    }

    void capCpu(int millicores) throws IOException {
        long quotaMicros = Math.max(MIN_QUOTA_MICROS, millicores * PERIOD_MICROS / CORE);
        if (unified) {
            write("cpu.max", quotaMicros + " " + PERIOD_MICROS);
        } else {
            write("cpu.cfs_period_us", PERIOD_MICROS);
            write("cpu.cfs_quota_us", quotaMicros);
        }
    }

    /** Its part of a busy machine, against the groups beside it. */
    void weighCpu(int millicores) throws IOException {
        if (unified) {
            write("cpu.weight", Math.clamp(millicores * WEIGHT_OF_CORE / CORE, 1, MAX_WEIGHT));
        } else {
            write("cpu.shares", Math.clamp(millicores * SHARES_OF_CORE / CORE, MIN_SHARES, MAX_SHARES));
        }
    }

    /** Threads count too. A fork beyond the limit fails. */
    void limitProcesses(long count) throws IOException {
        write("pids.max", count);
    }

    /** Moves a process with all its threads. Children that it starts afterwards are in the group too. */
    void add(long pid) throws IOException {
        write(PROCESSES, pid);
    }

    List<Long> processes() throws IOException {
        return read(PROCESSES).lines().map(Kernel::parse).flatMapToLong(OptionalLong::stream).boxed().toList();
    }

    /** Whether the kernel has killed one of its processes, for its own limit or for a lack of memory above it. */
    boolean hasOomKill() throws IOException {
        return Kernel.number(read(unified ? "memory.events" : "memory.oom_control"), "oom_kill").orElse(0) > 0;
    }

    boolean hasReachedMemoryLimit() throws IOException {
        if (unified) {
            return Kernel.number(read("memory.events"), "oom").orElse(0) > 0;
        }
        return Kernel.parse(read("memory.max_usage_in_bytes")).orElse(0)
                >= Kernel.parse(read("memory.limit_in_bytes")).orElse(Long.MAX_VALUE) / 100 * PEAK_PERCENT;
    }

    void killAll() throws IOException {
        // From Linux 5.14 on. No process escapes it by forking.
        if (!unified || !writeIfThere("cgroup.kill", 1)) {
            processes().forEach(kernel::kill);
        }
    }

    List<Cgroup> children() throws IOException {
        return kernel.list(directory).stream().map(this::child).filter(child -> kernel.exists(child.directory.resolve(PROCESSES)))
                .toList();
    }

    /** Kills all in it and below it, and waits some seconds at most for them to go. */
    void remove() throws IOException {
        if (!exists()) {
            return;
        }
        for (Cgroup child : children()) {
            child.remove();
        }
        for (int polls = 1; exists(); polls++) {
            try {
                killAll();
                kernel.removeGroup(directory);
            } catch (IOException busy) {
                if (polls == MAX_POLLS) {
                    throw busy;
                }
                pause();
            }
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private String read(String file) throws IOException {
        return kernel.read(directory.resolve(file)).strip();
    }

    private void write(String file, Object value) throws IOException {
        kernel.write(directory.resolve(file), value.toString());
    }

    private boolean writeIfThere(String file, long value) throws IOException {
        boolean there = kernel.exists(directory.resolve(file));
        if (there) {
            write(file, value);
        }
        return there;
    }
}
