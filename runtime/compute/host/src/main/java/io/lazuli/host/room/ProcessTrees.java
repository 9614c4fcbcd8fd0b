package io.lazuli.host.room;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the processes that belong to programs and role hosts. A process belongs to the tree of its parent or of its session's
 * leader, and stays there when it loses its parent. Other processes of the machine are read only once. For one thread; blocks.
 */
final class ProcessTrees {

    private final Kernel kernel;
    /** The root of each process that has one, as of the last look. */
    private Map<Long, Long> rootOf = Map.of();
    private Set<Long> strangers = Set.of();
    private Set<Long> knownRoots = Set.of();

    ProcessTrees(Kernel kernel) {
        this.kernel = kernel;
    }

    /** The living processes of each root that has any. */
    Map<Long, List<ProcessStat>> look(Set<Long> roots) throws IOException {
        // What a new root had started before it became known was taken for a stranger.
        Set<Long> skipped = knownRoots.containsAll(roots) ? strangers : Set.of();
        Set<Long> others = new HashSet<>();
        Map<Long, Long> found = new HashMap<>();
        List<ProcessStat> read = new ArrayList<>();
        for (String name : kernel.list(ProcessStat.PROC)) {
            long pid = Character.isDigit(name.charAt(0)) ? Kernel.parse(name).orElse(0) : 0;
            if (skipped.contains(pid)) {
                others.add(pid);
            } else if (pid > 0) {
                ProcessStat.read(kernel, pid).ifPresent(read::add);
            }
        }
        roots.forEach(root -> found.put(root, root));
        read.stream().filter(process -> rootOf.containsKey(process.pid()) && roots.contains(rootOf.get(process.pid())))
                .forEach(process -> found.putIfAbsent(process.pid(), rootOf.get(process.pid())));
        // Pids go round, so a child can be listed before its parent.
        for (int before = -1; before != found.size();) {
            before = found.size();
            for (ProcessStat process : read) {
                Long root = found.getOrDefault(process.parent(), found.get(process.session()));
                if (root != null) {
                    found.putIfAbsent(process.pid(), root);
                }
            }
        }
        read.stream().map(ProcessStat::pid).filter(pid -> !found.containsKey(pid)).forEach(others::add);
        rootOf = found;
        strangers = others;
        knownRoots = Set.copyOf(roots);
        return read.stream().filter(process -> found.containsKey(process.pid()))
                .collect(Collectors.groupingBy(process -> found.get(process.pid())));
    }
}
