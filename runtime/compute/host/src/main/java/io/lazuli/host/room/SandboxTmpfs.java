package io.lazuli.host.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds and measures the writable tmpfs mounts of one sandbox. For one thread at a time; blocks. */
final class SandboxTmpfs {

    /** A build can make namespaces and mounts by itself. These bound the work of one sample. */
    private static final int MAX_VIEWS = 32;
    private static final int MAX_MOUNTS = 128;

    private final TmpfsStatTool tool;
    /** A container keeps its copies of the node's mounts when the machine has removed them. */
    private final Set<Long> ofNodeAtStart = devicesOfNode();
    private List<Long> scannedPids = List.of();
    /** One mount of each file system, by its device. */
    private Map<Long, TmpfsMount> mounts = Map.of();
    private Map<TmpfsMount, TmpfsMount.Access> access = Map.of();

    SandboxTmpfs(TmpfsStatTool tool) {
        this.tool = tool;
    }

    /**
     * The memory that they hold.
     *
     * @param rescan whether to read the tables of mounts although the processes are the same
     */
    long measure(List<Long> pids, boolean rescan) {
        if (rescan || !pids.equals(scannedPids)) {
            mounts = scan(pids);
            scannedPids = pids;
        }
        access = mounts.values().stream().collect(Collectors.toMap(mount -> mount, TmpfsMount::access));
        return mounts.values().stream().mapToLong(this::bytesOf).sum();
    }

    private long bytesOf(TmpfsMount mount) {
        TmpfsStatTool.Usage usage = tool.usageOf(mount);
        return switch (access.get(mount)) {
            case DIRECT -> mount.usedBytes() + usage.inodeBytes();
            case BY_TOOL -> usage.dataBytes() + usage.inodeBytes();
            case NONE -> 0;
        };
    }

    /** As of the last measurement. */
    Set<Long> devices() {
        return mounts.keySet();
    }

    /** As of the last measurement. */
    List<String> paths(TmpfsMount.Access wanted) {
        return access.keySet().stream().filter(mount -> access.get(mount) == wanted).map(TmpfsMount::path).toList();
    }

    private Map<Long, TmpfsMount> scan(List<Long> pids) {
        List<TmpfsMount> seen = oneOfEachView(pids).stream().flatMap(pid -> TmpfsMount.of(pid).stream()
                .filter(mount -> mount.writable() && !ofNodeAtStart.contains(mount.device())).limit(MAX_MOUNTS)).toList();
        Set<Long> ofNode = devicesOfNode();
        Map<Long, TmpfsMount> found = new HashMap<>();
        for (TmpfsMount mount : seen) {
            if (!ofNode.contains(mount.device()) && found.size() < MAX_MOUNTS) {
                found.merge(mount.device(), mount,
                        (first, other) -> other.access().compareTo(first.access()) < 0 ? other : first);
            }
        }
        return found;
    }

    /** Processes with the same mount namespace and root see the same mounts. */
    private static Collection<Long> oneOfEachView(List<Long> pids) {
        Map<List<Path>, Long> views = new LinkedHashMap<>();
        for (int i = 0; i < pids.size() && views.size() < MAX_VIEWS; i++) {
            long pid = pids.get(i);
            viewOf(pid).ifPresent(view -> views.putIfAbsent(view, pid));
        }
        return views.values();
    }

    private static Optional<List<Path>> viewOf(long pid) {
        try {
            return Optional.of(List.of(Files.readSymbolicLink(ProcessStat.PROC.resolve(pid + "/ns/mnt")),
                    Files.readSymbolicLink(ProcessStat.PROC.resolve(pid + "/root"))));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private static Set<Long> devicesOfNode() {
        return TmpfsMount.of(ProcessHandle.current().pid()).stream().map(TmpfsMount::device).collect(Collectors.toSet());
    }
}
