package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VolumeDeclarations;
import io.lazuli.fabric.job.VolumeSite;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
                ownersOf(state, role).forEach(key -> siteOf(fleet, key, fleet.homes().of(key, role.options().volumes()),
                        Stream.ofNullable(desired.get(key)).toList()).ifPresent(site -> sites.put(key, site)));
            }
            addGroup(fleet, state, desired.values().stream().filter(InstanceSpec::inGroup)
                    .sorted(Comparator.comparing(InstanceSpec::key)).toList(), sites);
        });
        return Map.copyOf(sites);
    }

    /** A job with shared volumes counts as an instance. */
    private static Stream<InstanceKey> ownersOf(DeploymentState state, RoleSpec role) {
        return IntStream.range(0, role.ownVolumes().isEmpty() ? 0 : Math.max(1, role.instances()))
                .mapToObj(index -> new InstanceKey(state.name(), role.name(), index));
    }

    /** All runs of a group go to its node. One that went first would take the volumes to a node that may not suit the group. */
    private static void addGroup(
            Fleet fleet, DeploymentState state, List<InstanceSpec> members, Map<InstanceKey, VolumeSite> sites) {
        List<InstanceKey> owners = VolumeDeclarations.layout(state).roles().stream().filter(RoleSpec::inGroup)
                .flatMap(role -> ownersOf(state, role)).toList();
        List<Entry> entries = fleet.homes().ofUnit(InstanceKey.ofGroup(state.name()), members);
        owners.forEach(key -> siteOf(fleet, key, entries, members)
                .or(() -> members.stream().findFirst().map(spec -> VolumeSite.nowhere(fleet.sighting(spec).whyUnplaced())))
                .ifPresent(site -> sites.put(key, site)));
    }

    static boolean hasVolumes(DeploymentState state) {
        return state.rolesOfAllVersions().stream().anyMatch(role -> role.options().volumes().hasMounts());
    }

    /** @param desired the instances that need the volumes on their node */
    private static Optional<VolumeSite> siteOf(Fleet fleet, InstanceKey key, List<Entry> entries, List<InstanceSpec> desired) {
        List<Entry> held = entries.stream().filter(Entry::isHeld).toList();
        String ofMigration = desired.stream().map(next -> obstacleToMigration(fleet, next)).filter(text -> !text.isEmpty())
                .findFirst().orElse("");
        Optional<NodeId> node = held.stream().map(Entry::holder).findAny()
                .or(() -> Stream.concat(desired.stream().map(InstanceSpec::key), Stream.of(key))
                        .map(fleet.plan().placement()::get).filter(Objects::nonNull).findFirst());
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
