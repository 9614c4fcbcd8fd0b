package io.lazuli.host.room;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Processes and a hierarchy of cgroup v2 in memory. It refuses what the kernel's documentation says that Linux refuses. */
final class ImitatedKernel implements Kernel {

    static final Path MOUNT = Path.of("/sys/fs/cgroup");
    static final Path SERVICE = MOUNT.resolve("lazuli.service");
    static final long NODE = 100;

    private static final Map<String, String> DEFAULTS = Map.of(
            "memory.max", "max", "memory.swap.max", "max", "memory.oom.group", "0", "memory.events", "oom 0\noom_kill 0\n",
            "cpu.max", "max 100000", "cpu.weight", "100", "pids.max", "max", "cgroup.type", "domain");

    /** What was written, or what a test has put there. */
    final Map<Path, String> files = new HashMap<>();
    /** With the controllers that each hands down. */
    final Map<Path, Set<String>> groups =
            new TreeMap<>(Map.of(MOUNT, new TreeSet<>(Set.of("cpu", "memory", "pids")), SERVICE, new TreeSet<>()));
    final Map<Long, Path> groupOf = new TreeMap<>();
    final List<Path> reads = new ArrayList<>();
    boolean delegated = true;

    ImitatedKernel() {
        start(NODE, 1, NODE);
    }

    /** In the group of its parent. */
    void start(long pid, long parent, long session) {
        groupOf.put(pid, groupOf.getOrDefault(parent, SERVICE));
        files.put(Path.of("/proc/" + pid + "/stat"),
                pid + " (a) b) S " + parent + " 0 " + session + " 0 0 0 0 0 0 0 1 2 3 4 20 0 3");
    }

    @Override
    public String read(Path file) throws IOException {
        reads.add(file);
        if (!exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        Path group = file.getParent();
        return switch (file.getFileName().toString()) {
            case "cgroup.procs" -> groupOf.keySet().stream().filter(pid -> groupOf.get(pid).equals(group)).map(pid -> pid + "\n")
                    .collect(Collectors.joining());
            case "cgroup.controllers" -> String.join(" ", groups.get(group.getParent())) + "\n";
            case "cgroup.subtree_control" -> String.join(" ", groups.get(group)) + "\n";
            default -> files.getOrDefault(file, DEFAULTS.get(file.getFileName().toString()));
        };
    }

    @Override
    public void write(Path file, String value) throws IOException {
        Path group = file.getParent();
        String name = file.getFileName().toString();
        require(exists(file), file, "No such file");
        if (!delegated || !group.startsWith(SERVICE) || (group.equals(SERVICE) && !name.startsWith("cgroup."))) {
            throw new AccessDeniedException(file.toString());
        }
        switch (name) {
            case "cgroup.procs" -> {
                require(groups.get(group).isEmpty(), file, "Device or resource busy");
                require(groupOf.replace(Long.valueOf(value), group) != null, file, "No such process");
            }
            case "cgroup.subtree_control" -> {
                require(groups.get(group.getParent()).contains(value.substring(1)), file, "No such controller");
                require(!groupOf.containsValue(group), file, "Device or resource busy");
                groups.get(group).add(value.substring(1));
            }
            case "cgroup.kill" -> List.copyOf(groupOf.keySet()).stream().filter(pid -> groupOf.get(pid).startsWith(group))
                    .forEach(this::kill);
            default -> files.put(file, value);
        }
    }

    /** The files of a controller are there only while the parent hands it down. */
    @Override
    public boolean exists(Path path) {
        if (!groups.containsKey(path.getParent()) || groups.containsKey(path)) {
            return files.containsKey(path) || groups.containsKey(path);
        }
        String name = path.getFileName().toString();
        return Set.of("cgroup.procs", "cgroup.controllers", "cgroup.subtree_control", "cgroup.kill", "cgroup.type").contains(name)
                || (DEFAULTS.containsKey(name)
                        && groups.getOrDefault(path.getParent().getParent(), Set.of()).contains(name.split("\\.", 2)[0]));
    }

    @Override
    public List<String> list(Path directory) {
        return directory.equals(ProcessStat.PROC)
                ? Stream.concat(Stream.of("self"), groupOf.keySet().stream().map(String::valueOf)).toList()
                : groups.keySet().stream().filter(group -> group.getParent().equals(directory))
                        .map(group -> group.getFileName().toString()).toList();
    }

    @Override
    public void makeGroup(Path directory) throws IOException {
        if (!delegated || !directory.startsWith(SERVICE)) {
            throw new AccessDeniedException(directory.toString());
        }
        require(groups.containsKey(directory.getParent()) && !exists(directory), directory, "cannot be made");
        groups.put(directory, new TreeSet<>());
    }

    @Override
    public void removeGroup(Path directory) throws IOException {
        require(!groupOf.containsValue(directory) && list(directory).isEmpty(), directory, "Device or resource busy");
        groups.remove(directory);
        files.keySet().removeIf(file -> file.startsWith(directory));
    }

    @Override
    public void kill(long pid) {
        groupOf.remove(pid);
        files.keySet().removeIf(file -> file.startsWith("/proc/" + pid));
    }

    private static void require(boolean condition, Path file, String error) throws IOException {
        if (!condition) {
            throw new FileSystemException(file.toString(), null, error);
        }
    }
}
