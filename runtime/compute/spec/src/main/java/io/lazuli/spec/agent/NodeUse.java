package io.lazuli.spec.agent;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.Optional;

/**
 * What the instances of a node use, as last measured.
 *
 * @param instances the copies whose use is known. Missing are those with isolation {@code node}, those without a process or
 *     with one that has not been measured twice yet, and all on a system without {@code /proc}
 * @param limitProblem which limits of what runs there the kernel does not enforce, and why; empty if it enforces all
 */
public record NodeUse(NodeId node, List<InstanceUse> instances, NodeCapacity capacity, String limitProblem)
        implements WireMessage {

    /**
     * One copy with all its processes. Instances in one role host have equal shares of it, so sums over instances are right.
     *
     * @param cpuMillicores thousandths of a core, the mean between the last two samples
     * @param sharedBy how many instances share the process; 1 for a program
     * @param pid as in its {@link InstanceStatus}
     */
    public record InstanceUse(InstanceKey key, long generation, int cpuMillicores, long residentBytes, int sharedBy, long pid) {

        public InstanceUse(InstanceKey key, long generation, int cpuMillicores, long residentBytes, int sharedBy) {
            this(key, generation, cpuMillicores, residentBytes, sharedBy, 0);
        }

        public CopyId copy() {
            return new CopyId(key, generation);
        }
    }

    public NodeUse {
        instances = List.copyOf(instances);
    }

    public NodeUse(NodeId node, List<InstanceUse> instances) {
        this(node, instances, NodeCapacity.UNKNOWN, "");
    }

    /** Empty if the use of this copy is not known. */
    public Optional<InstanceUse> of(CopyId copy) {
        return instances.stream().filter(instance -> instance.copy().equals(copy)).findFirst();
    }
}
