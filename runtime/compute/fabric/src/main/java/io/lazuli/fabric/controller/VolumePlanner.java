package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes one {@link VolumePlan}, before the other instances are placed. So instances with volumes are the first to get room. An
 * instance follows its volumes, and those leave a node only when it is drained or to join each other. No actors, no I/O.
 */
final class VolumePlanner {

    static final String UNREAD = "waiting for the records of its volumes";

    private final Fleet fleet;
    private final VolumeHomes homes;
    private final CapacityLedger room;
    private final Map<NodeId, ComputeNode> nodes = new TreeMap<>();
    private final Map<InstanceKey, InstanceSpec> specs = new TreeMap<>();
    private final Map<InstanceKey, NodeId> current;
    private final VolumePlan plan =
            new VolumePlan(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), new ArrayList<>());

    private VolumePlanner(Fleet fleet, List<InstanceSpec> desired, Map<InstanceKey, NodeId> current, CapacityLedger room) {
        this.fleet = fleet;
        this.homes = fleet.homes();
        this.room = room;
        this.current = current;
        fleet.computeNodes().stream().filter(node -> node.presence() != Presence.LEAVING)
                .forEach(node -> nodes.put(node.node(), node));
        desired.forEach(spec -> specs.putIfAbsent(spec.key(), spec));
    }

    /**
     * @param current where instances are; it is changed for those that follow their volumes
     * @param room is given what they need, also at the targets of moves
     */
    static VolumePlan plan(Fleet fleet, List<InstanceSpec> desired, Map<InstanceKey, NodeId> current, CapacityLedger room) {
        return desired.stream().noneMatch(InstanceSpec::hasVolumes) && fleet.homes().all().findAny().isEmpty()
                ? VolumePlan.EMPTY : new VolumePlanner(fleet, desired, current, room).decide();
    }

    private VolumePlan decide() {
        current.keySet().retainAll(specs.keySet());
        current.values().retainAll(nodes.keySet());
        List<InstanceSpec> owners = specs.values().stream().filter(InstanceSpec::hasVolumes).toList();
        owners.forEach(spec -> mainHolder(spec).ifPresent(holder -> placeHeld(spec, holder)));
        owners.stream().filter(spec -> held(spec).isEmpty()).forEach(this::placeUnheld);
        // Moves under way keep their room.
        owners.stream().filter(this::mustMove).sorted(Comparator.comparing(spec -> storedTarget(spec).isEmpty()))
                .forEach(this::chooseTarget);
        homes.all().map(entry -> new VolumePlan.Change(entry, targetOf(entry)))
                .filter(change -> !change.applyTo(change.seen().home()).equals(change.seen().home()))
                .forEach(plan.changes()::add);
        return plan;
    }

    private List<Entry> held(InstanceSpec spec) {
        return homes.of(spec).stream().filter(Entry::isHeld).toList();
    }

    /** The node where all volumes of the instance come together. */
    private Optional<NodeId> mainHolder(InstanceSpec spec) {
        return held(spec).stream().min(Comparator.comparing((Entry entry) -> fleet.drained().contains(entry.holder()))
                .thenComparing(Entry::isMoving).thenComparingLong(entry -> -entry.usedBytes()).thenComparing(Entry::holder))
                .map(Entry::holder);
    }

    private Optional<Entry> awayVolume(InstanceSpec spec) {
        return held(spec).stream().filter(entry -> !nodes.containsKey(entry.holder())).findFirst();
    }

    private void placeHeld(InstanceSpec spec, NodeId holder) {
        awayVolume(spec).map(Entry::textOfAway)
                .or(() -> shortage(spec, holder).map(why -> why + "; its volume is there, and a drain would move it"))
                .or(() -> predecessorElsewhere(spec.key(), holder))
                .ifPresentOrElse(why -> keepWaiting(spec, why), () -> pin(spec, holder));
    }

    /** A version without the volume may have run anywhere. */
    private Optional<String> predecessorElsewhere(InstanceKey key, NodeId holder) {
        return room.mayRun(holder, key) ? Optional.empty() : nodes.keySet().stream()
                .filter(node -> answers(node) && fleet.copiesOn(node, key).anyMatch(status -> status.pid() != 0))
                .findFirst().map(node -> "waiting until it has stopped on " + node.value());
    }

    private void placeUnheld(InstanceSpec spec) {
        NodeId node = current.get(spec.key());
        if (!homes.isKnown() && node == null) {
            keepWaiting(spec, UNREAD);
        } else if (homes.of(spec).stream().anyMatch(Entry::hasContent)) {
            if (node != null && (!answers(node) || lacksIdsThatOthersHave(spec, node))) {
                current.remove(spec.key());
            }
            storedTarget(spec).ifPresent(target -> pin(spec, target));
        } else if (node != null && (!homes.isKnown() || takesFilesOver(spec))) {
            pin(spec, node);
        }
    }

    /** Such a node refuses a snapshot with owners. It may have got the instance before that was known. */
    private boolean lacksIdsThatOthersHave(InstanceSpec spec, NodeId node) {
        NodeNeeds needs = NodeNeeds.of(spec);
        return needs.isLastResort(nodes.get(node).images()) && nodes.values().stream().anyMatch(other ->
                other.presence() == Presence.AVAILABLE && other.images().hasSubordinateIds() && other.suits(needs));
    }

    private boolean takesFilesOver(InstanceSpec spec) {
        return fleet.deployment(spec.key().deployment()).current().role(spec.key().role())
                .filter(old -> !namesOf(old.options()).containsAll(namesOf(spec.options()))).isPresent();
    }

    private static List<String> namesOf(RoleOptions options) {
        return options.volumes().mounts().stream().map(VolumeMount::name).toList();
    }

    private void pin(InstanceSpec spec, NodeId node) {
        plan.pinned().put(spec.key(), node);
        current.put(spec.key(), node);
        if (room.fits(node, needs(spec))) {
            room.take(node, needs(spec));
        }
    }

    private void keepWaiting(InstanceSpec spec, String why) {
        plan.waiting().put(spec.key(), why);
        current.remove(spec.key());
    }

    /** What the node lacks to have the instance. */
    private Optional<String> shortage(InstanceSpec spec, NodeId id) {
        ComputeNode node = nodes.get(id);
        if (!node.suits(nodeNeeds(spec))) {
            return Optional.of(id.value() + NodeNeeds.UNSUITED + node.problem(nodeNeeds(spec)));
        }
        if (room.mayRun(id, spec.key())) {
            return Optional.empty();
        }
        int taken = Collections.frequency(current.values(), id) + Collections.frequency(plan.targets().values(), id);
        if (node.maxInstances() > 0 && taken >= node.maxInstances()) {
            return Optional.of(InstanceInfo.NO_PLACE + id.value() + " runs " + taken + " instances, which is its limit");
        }
        return room.fits(id, needs(spec)) ? Optional.empty() : Optional.of(room.lack(List.of(id), needs(spec)));
    }

    private NodeNeeds nodeNeeds(InstanceSpec spec) {
        NodeNeeds needs = NodeNeeds.of(spec);
        return mainHolder(spec).map(nodes::get).map(holder -> needs.leaving(holder.images())).orElse(needs);
    }

    private boolean answers(NodeId node) {
        return nodes.containsKey(node) && nodes.get(node).presence() != Presence.UNREACHABLE;
    }

    private boolean mustMove(InstanceSpec spec) {
        return mainHolder(spec).filter(fleet.drained()::contains).isPresent() && awayVolume(spec).isEmpty();
    }

    /** The target in the records, while it can take the instance. */
    private Optional<NodeId> storedTarget(InstanceSpec spec) {
        return homes.of(spec).stream().map(entry -> entry.home().moveTarget()).filter(name -> !name.isEmpty()).map(NodeId::new)
                .filter(node -> nodes.containsKey(node) && nodes.get(node).presence() == Presence.AVAILABLE)
                .filter(node -> shortage(spec, node).isEmpty()).findFirst();
    }

    private void chooseTarget(InstanceSpec spec) {
        Optional<Entry> lost = held(spec).stream().filter(entry -> !entry.home().lost().isEmpty()).findFirst();
        if (lost.isPresent()) {
            plan.stuck().put(spec.key(), "its volume is lost; " + lost.get().textOfFailover());
            return;
        }
        if (takesFilesOver(spec) && plan.pinned().containsKey(spec.key())) {
            plan.stuck().put(spec.key(), "the update that gives it a new volume has to end first");
            return;
        }
        storedTarget(spec).or(() -> newTarget(spec)).ifPresent(target -> {
            plan.targets().put(spec.key(), target);
            room.take(target, needs(spec));
        });
    }

    private Optional<NodeId> newTarget(InstanceSpec spec) {
        Map<InstanceKey, NodeId> others = new HashMap<>(current);
        others.putAll(plan.targets());
        others.remove(spec.key());
        SortedSet<InstanceKey> keys = new TreeSet<>(others.keySet());
        keys.add(spec.key());
        Placement.Result result = Placement.place(
                keys, key -> nodeNeeds(specs.get(key)), others, nodes.values(), room.copy(), key -> needs(specs.get(key)));
        Optional.ofNullable(result.unplaced().get(spec.key())).ifPresent(why -> plan.stuck().put(spec.key(), why));
        return Optional.ofNullable(result.placed().get(spec.key()));
    }

    private Optional<String> targetOf(Entry entry) {
        InstanceSpec spec = specs.get(entry.instance());
        if (spec == null || !homes.of(spec).contains(entry)) {
            return Optional.of("").filter(none -> entry.isHeld() && fleet.drained().contains(entry.holder()));
        }
        Optional<NodeId> target = Optional.ofNullable(plan.targets().getOrDefault(spec.key(), plan.pinned().get(spec.key())));
        // A released volume forgets a target that its instance does not go to.
        return target.map(NodeId::value)
                .filter(node -> entry.isHeld() ? !node.equals(entry.home().node()) : node.equals(entry.home().moveTarget()));
    }

    private static List<Need> needs(InstanceSpec spec) {
        return List.of(Need.of(spec));
    }
}
