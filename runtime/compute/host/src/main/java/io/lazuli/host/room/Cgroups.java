package io.lazuli.host.room;

import io.lazuli.spec.agent.NodeCapacity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes and removes the cgroups of one node, as the package's description shows them. Any thread; blocks. */
final class Cgroups {

    private static final Logger LOG = LoggerFactory.getLogger(Cgroups.class);
    /** The node may start processes while it moves them. */
    private static final int MAX_MOVES = 10;
    private static final String ROLES = "-roles";
    private static final String SANDBOXES = "-sandboxes";

    private final Kernel kernel;
    private final Map<Controller, OwnCgroup> own;
    private final String prefix;
    private final long nodePid;
    private final NodeCapacity capacity;
    private final int machineMillicores;
    private final long sharedProcesses;

    Cgroups(
            Kernel kernel, Map<Controller, OwnCgroup> own, String prefix, long nodePid, NodeCapacity capacity,
            MachineSize machine, long sharedProcesses) {
        this.kernel = kernel;
        this.own = own;
        this.prefix = prefix;
        this.nodePid = nodePid;
        this.capacity = capacity;
        this.machineMillicores = machine.cpuMillicores();
        this.sharedProcesses = sharedProcesses;
    }

    /** How the names of a node's groups begin. */
    static String prefix(Path dataDirectory) {
        String id = UUID.nameUUIDFromBytes(dataDirectory.toString().getBytes(StandardCharsets.UTF_8)).toString();
        return "lazuli-" + id.substring(id.lastIndexOf('-') + 1);
    }

    /** Empty on a system without cgroups. A node that has moved to its leaf still gets the group in which it was started. */
    static Map<Controller, OwnCgroup> findOwn(Kernel kernel, String prefix) {
        Map<Controller, OwnCgroup> found = new EnumMap<>(Controller.class);
        try {
            String memberships = kernel.read(Path.of("/proc/self/cgroup"));
            String mounts = kernel.read(Path.of("/proc/self/mountinfo"));
            for (Controller controller : Controller.values()) {
                OwnCgroup.find(controller, memberships, mounts).ifPresent(group -> found.put(controller,
                        group.directory().endsWith(prefix + "-node")
                                ? new OwnCgroup(group.unified(), group.mount(), group.directory().getParent()) : group));
            }
        } catch (IOException e) {
            LOG.debug("This system has no cgroups: {}", e.toString());
        }
        return found;
    }

    /**
     * Puts processes into a group with a limit. With v2 all controllers have one group of this name.
     *
     * @param limit in MiB, millicores or processes
     * @throws IOException with the reason for people; {@link #remove} is due also then
     */
    Cgroup confine(Controller controller, String name, int limit, List<Long> pids) throws IOException {
        return confine(controller, ROLES, name, limit, pids);
    }

    /** Limits the processes of a sandbox without {@code resources}, which the limits of all roles together must not bind. */
    Cgroup confineProcessesOnly(String name, int limit, List<Long> pids) throws IOException {
        return confine(Controller.PIDS, SANDBOXES, name, limit, pids);
    }

    private synchronized Cgroup confine(Controller controller, String parentName, String name, int limit, List<Long> pids)
            throws IOException {
        if (!own.containsKey(controller)) {
            throw new IOException("the system has no cgroup for " + controller.word());
        }
        Cgroup parent = parent(own.get(controller), parentName);
        if (parent.unified()) {
            delegate(controller, new Cgroup(kernel, true, own.get(controller).directory()));
        }
        parent.make();
        switch (controller) {
            case MEMORY -> parent.limitMemory(capacity.memoryMib());
            case CPU -> parent.weighCpu(capacity.cpuMillicores());
            case PIDS -> parent.limitProcesses(sharedProcesses);
        }
        parent.handDown(controller);
        Cgroup group = parent.child(name);
        group.make();
        limit(controller, group, limit);
        for (long pid : pids) {
            group.add(pid);
        }
        return group;
    }

    void limit(Controller controller, Cgroup group, int limit) throws IOException {
        switch (controller) {
            case MEMORY -> {
                group.limitMemory(limit);
                group.dieTogether();
            }
            case CPU -> {
                // v1 refuses a quota above that of the container.
                group.capCpu(Math.min(limit, machineMillicores));
                group.weighCpu(limit);
            }
            case PIDS -> group.limitProcesses(limit);
        }
    }

    /** Kills what is left in the groups of this name. The group above goes with its last. */
    void remove(String name) {
        for (Cgroup parent : parents()) {
            try {
                parent.child(name).remove();
                removeIfEmpty(parent);
            } catch (IOException e) {
                LOG.warn("The cgroup {} stays until the node's next start: {}", parent.child(name).directory(), e.toString());
            }
        }
    }

    /** Also removes what a node with the same data directory has left when it was killed, with the processes in it. */
    synchronized void removeAll() {
        for (Cgroup parent : parents()) {
            try {
                parent.remove();
            } catch (IOException e) {
                LOG.warn("The cgroup {} cannot be removed: {}", parent.directory(), e.toString());
            }
        }
    }

    private synchronized void removeIfEmpty(Cgroup parent) throws IOException {
        if (parent.exists() && parent.children().isEmpty()) {
            kernel.removeGroup(parent.directory());
        }
    }

    private List<Cgroup> parents() {
        return own.values().stream().distinct()
                .flatMap(hierarchy -> Stream.of(parent(hierarchy, ROLES), parent(hierarchy, SANDBOXES))).toList();
    }

    private Cgroup parent(OwnCgroup hierarchy, String name) {
        return new Cgroup(kernel, hierarchy.unified(), hierarchy.directory().resolve(prefix + name));
    }

    /** With v2 only a group without processes can hand a controller down. The machine's root, which has no type, is exempt. */
    private void delegate(Controller controller, Cgroup top) throws IOException {
        if (lists(top, "cgroup.subtree_control", controller)) {
            return;
        }
        if (!lists(top, "cgroup.controllers", controller)) {
            throw new IOException("the controller '" + controller.word() + "' is not delegated to " + top.directory());
        }
        if (kernel.exists(top.directory().resolve("cgroup.type"))) {
            for (int moves = 0; moves < MAX_MOVES && !top.processes().isEmpty(); moves++) {
                moveToLeaf(top);
            }
        }
        top.handDown(controller);
    }

    private void moveToLeaf(Cgroup top) throws IOException {
        List<Long> pids = top.processes();
        Set<Long> ours = new ProcessTrees(kernel).look(Set.of(nodePid)).getOrDefault(nodePid, List.of()).stream()
                .map(ProcessStat::pid).collect(Collectors.toSet());
        for (long pid : pids) {
            // A process of another pid namespace is listed as 0.
            if (!ours.contains(pid) && (pid == 0 || lives(pid))) {
                throw new IOException("the node shares " + top.directory() + " with other processes, such as " + pid);
            }
        }
        Cgroup leaf = top.child(prefix + "-node");
        leaf.make();
        for (long pid : pids) {
            try {
                leaf.add(pid);
            } catch (IOException e) {
                if (lives(pid)) {
                    throw e;
                }
            }
        }
    }

    private boolean lives(long pid) {
        return ProcessStat.read(kernel, pid).isPresent();
    }

    private boolean lists(Cgroup group, String file, Controller controller) throws IOException {
        return Arrays.asList(kernel.read(group.directory().resolve(file)).strip().split(" ", -1)).contains(controller.word());
    }
}
