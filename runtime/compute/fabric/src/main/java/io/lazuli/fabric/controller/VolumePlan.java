package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What volumes demand of one plan.
 *
 * @param pinned instances that may run only on this node
 * @param waiting instances that may run nowhere now, and why
 * @param targets where the volumes of instances go. Room is reserved there
 * @param stuck why the volumes of instances cannot leave their drained node
 * @param cramped the new copies of groups whose node has no room for all of them, and what it lacks
 * @param changes to be made to the records
 * @param regroupings of the deployments whose records have yet to follow their roles
 */
record VolumePlan(Map<InstanceKey, NodeId> pinned, Map<InstanceKey, String> waiting, Map<InstanceKey, NodeId> targets,
        Map<InstanceKey, String> stuck, Map<CopyId, String> cramped, List<Change> changes, List<VolumeLayout> regroupings) {

    static final VolumePlan EMPTY = new VolumePlan(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of(), List.of());
    /** Is followed by the name of a node. */
    static final String AWAITS_STOP = "waiting until it has stopped on ";
    /** Ends the reason of an instance whose durable volumes are about to fail over. */
    static final String FAILS_OVER_SOON = " within seconds, unless that node returns";

    /** Whether the instance waits only for a step of its update or for its failover, which need no person. */
    boolean waitsBriefly(InstanceKey instance) {
        String reason = waiting.getOrDefault(instance, "");
        return reason.equals(Regrouping.PENDING) || reason.startsWith(AWAITS_STOP) || reason.endsWith(FAILS_OVER_SOON);
    }

    /**
     * @param target as for {@link VolumeHome#movingTo}; absent if the volume shall stay
     * @param protection has the keys and the standby that it shall have
     */
    record Change(Entry seen, Optional<String> target, Protection protection) {

        Change(Entry seen, Optional<String> target) {
            this(seen, target, seen.record().protection());
        }

        Volume applyTo(Volume volume) {
            VolumeHome home = volume.home();
            return volume.withHome(target.map(home::movingTo).orElseGet(home::staying)).withProtection(
                    now -> now.withKeys(protection.durable(), protection.automatic()).withStandby(protection.standby()));
        }

        /** It leaves out each volume that was claimed or released since it was seen. */
        static List<Volume> applyAll(List<Change> changes, List<Volume> volumes) {
            return volumes.stream().map(volume -> changes.stream()
                    .filter(change -> change.seen.id().equals(volume.id()) && !volume.isDeleted()
                            && change.seen.home().token().equals(volume.home().token()))
                    .findAny().map(change -> change.applyTo(volume)).orElse(volume)).toList();
        }
    }

    /** The nodes without the places that are reserved for moves. */
    List<ComputeNode> withoutReservedPlaces(List<ComputeNode> nodes) {
        return nodes.stream().map(node -> new ComputeNode(node.node(), node.faultDomain(), node.presence(),
                node.maxInstances() - Collections.frequency(targets.values(), node.node()), node.sandboxProblem(),
                node.networkProblem(), node.images())).toList();
    }
}
