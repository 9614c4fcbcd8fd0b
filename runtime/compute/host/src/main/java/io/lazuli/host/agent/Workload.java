package io.lazuli.host.agent;

import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Which of the assigned instances a node runs. That is all of them, unless the node or the whole cloud is about to stop. */
final class Workload {

    private List<InstanceSpec> assigned = List.of();
    private boolean leaving;
    private boolean suspended;

    /** A node that is leaving gives instances up, and takes no others. */
    void assign(List<InstanceSpec> instances) {
        Set<CopyId> before = assigned.stream().map(InstanceSpec::copy).collect(Collectors.toSet());
        assigned = leaving ? instances.stream().filter(spec -> before.contains(spec.copy())).toList() : instances;
    }

    /** From now on the node runs only those of its instances that are to be kept. */
    void leave(Predicate<InstanceSpec> kept) {
        assigned = instances().stream().filter(kept).toList();
        leaving = true;
    }

    /** While it is suspended the node runs nothing, but remembers what it is assigned. */
    void suspend(boolean now) {
        suspended = now;
    }

    boolean isSuspended() {
        return suspended;
    }

    boolean isLeaving() {
        return leaving;
    }

    List<InstanceSpec> instances() {
        return suspended ? List.of() : assigned;
    }
}
