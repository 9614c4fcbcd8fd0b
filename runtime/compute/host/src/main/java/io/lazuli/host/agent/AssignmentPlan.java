package io.lazuli.host.agent;

import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node agent has to do for its node to run what it was assigned. Pure. A copy of an instance starts when the one before
 * it has finished, so that ids are unique. Only a web or entity instance runs beside one of another version.
 */
record AssignmentPlan(List<InstanceSpec> toStart, List<CopyId> toStop) {

    /** A copy that the node has. */
    record Held(InstanceSpec spec, boolean stopping) {}

    AssignmentPlan {
        toStart = List.copyOf(toStart);
        toStop = List.copyOf(toStop);
    }

    /** @param maxInstances what is assigned beyond it is not started; the copies of an instance count once */
    static AssignmentPlan of(List<InstanceSpec> assigned, List<Held> held, int maxInstances) {
        Map<InstanceKey, List<InstanceSpec>> present = new HashMap<>();
        held.forEach(copy -> present.computeIfAbsent(copy.spec().key(), key -> new ArrayList<>()).add(copy.spec()));
        List<InstanceSpec> toStart = new ArrayList<>();
        for (InstanceSpec spec : assigned) {
            List<InstanceSpec> others = present.get(spec.key());
            if (others == null ? present.size() < maxInstances : others.stream().allMatch(other -> mayOverlap(spec, other))) {
                present.computeIfAbsent(spec.key(), key -> new ArrayList<>()).add(spec);
                toStart.add(spec);
            }
        }
        // A copy that has another tenancy now is restarted, so that none stays outside of its sandbox.
        Map<CopyId, Tenancy> wanted = new HashMap<>();
        assigned.forEach(spec -> wanted.put(spec.copy(), spec.tenancy()));
        return new AssignmentPlan(toStart, held.stream().filter(copy -> !copy.stopping()).map(Held::spec)
                .filter(spec -> !spec.tenancy().equals(wanted.get(spec.copy()))).map(InstanceSpec::copy).toList());
    }

    private static boolean mayOverlap(InstanceSpec one, InstanceSpec other) {
        return one.roleGeneration() != other.roleGeneration() && (one.overlaps() || other.overlaps())
                && !one.options().volumes().forbidsOverlap() && !other.options().volumes().forbidsOverlap();
    }
}
