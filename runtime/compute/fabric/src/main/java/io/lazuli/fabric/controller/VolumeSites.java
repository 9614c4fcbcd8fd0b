package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.job.VolumeSite;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the nodes for runs with volumes in the newest plan. Pure. */
final class VolumeSites {

    private VolumeSites() {}

    /** An instance that neither is desired nor has a held volume is left out: its runs may go anywhere. */
    static Map<InstanceKey, VolumeSite> of(Fleet fleet) {
        Map<InstanceKey, VolumeSite> sites = new HashMap<>();
        fleet.deployments().stream().filter(VolumeSites::hasVolumes).forEach(state -> {
            Map<InstanceKey, InstanceSpec> desired = state.desiredInstances().stream().filter(InstanceSpec::hasVolumes)
                    .collect(Collectors.toMap(InstanceSpec::key, spec -> spec));
            for (RoleSpec role : state.rolesOfAllVersions()) {
                VolumeOptions volumes = role.options().volumes();
                int count = volumes.hasMounts() && volumes.ownerRole().isEmpty() ? Math.max(1, role.instances()) : 0;
                IntStream.range(0, count).mapToObj(index -> new InstanceKey(state.name(), role.name(), index)).forEach(key ->
                        siteOf(fleet, key, volumes, Optional.ofNullable(desired.get(key)))
                                .ifPresent(site -> sites.put(key, site)));
            }
        });
        return Map.copyOf(sites);
    }

    static boolean hasVolumes(DeploymentState state) {
        return state.rolesOfAllVersions().stream().anyMatch(role -> role.options().volumes().hasMounts());
    }

    private static Optional<VolumeSite> siteOf(Fleet fleet, InstanceKey key, VolumeOptions volumes, Optional<InstanceSpec> spec) {
        List<Entry> held = fleet.homes().of(key, volumes).stream().filter(Entry::isHeld).toList();
        String ofMigration = spec.map(next -> obstacleToMigration(fleet, next)).orElse("");
        Optional<NodeId> node = held.stream().map(Entry::holder).findAny()
                .or(() -> Optional.ofNullable(fleet.plan().placement().get(key)));
        return obstacle(fleet, key, held).map(VolumeSite::nowhere)
                .or(() -> node.map(found -> new VolumeSite(node, ofMigration, fleet.copiesOn(found, key).findAny().isPresent())));
    }

    private static Optional<String> obstacle(Fleet fleet, InstanceKey key, List<Entry> held) {
        if (!fleet.homes().isKnown()) {
            return Optional.of(VolumePlanner.UNREAD);
        }
        Set<NodeId> present = fleet.computeNodes().stream()
                .filter(node -> node.presence() == Presence.AVAILABLE || node.presence() == Presence.DRAINING)
                .map(ComputeNode::node).collect(Collectors.toSet());
        boolean moving = held.stream().anyMatch(Entry::isMoving)
                || fleet.volumePlan().changes().stream().anyMatch(change -> held.contains(change.seen()));
        return held.stream().filter(entry -> !present.contains(entry.holder())).findFirst().map(Entry::textOfAway)
                .or(() -> Optional.of(VolumeSite.MOVING.obstacle()).filter(text -> moving))
                .or(() -> Optional.of("its volumes are on different nodes until " + key + " is started")
                        .filter(text -> held.stream().map(Entry::holder).distinct().count() > 1));
    }

    private static String obstacleToMigration(Fleet fleet, InstanceSpec next) {
        CopyObservation seen = fleet.sighting(next);
        boolean hasPredecessor = seen.node().stream().flatMap(node -> fleet.copiesOn(node, next.key()))
                .anyMatch(status -> status.generation() != next.generation());
        return hasPredecessor ? "waiting until " + next.key() + " has stopped" : seen.whyUnplaced();
    }
}
