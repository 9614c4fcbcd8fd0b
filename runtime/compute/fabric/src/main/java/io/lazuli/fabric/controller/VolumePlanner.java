package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.fabric.deployment.VolumeDeclarations;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Makes one {@link VolumePlan}, before the other instances are placed. So instances with volumes are the first to get room. An
 * instance follows its volumes, and those leave a node only when it is drained or to join each other. The instances of a group
 * do all that together. No actors, no I/O.
 */
final class VolumePlanner {

    static final String UNREAD = "waiting for the records of its volumes";

    /** One instance, or all instances of a group, with the volumes that they need on their node. */
    private record Unit(InstanceKey key, List<InstanceSpec> members, List<Entry> volumes) {

        List<Entry> held() {
            return volumes.stream().filter(Entry::isHeld).toList();
        }
    }

    private final Fleet fleet;
    private final VolumeHomes homes;
    private final CapacityLedger room;
    private final Map<NodeId, ComputeNode> nodes = new TreeMap<>();
    private final Map<InstanceKey, InstanceSpec> specs = new TreeMap<>();
    private final Map<InstanceKey, NodeId> current;
    /** Where the volumes of each unit shall be. */
    private final Map<InstanceKey, NodeId> destinations = new HashMap<>();
    /** Of the deployments that have records. */
    private final Map<String, VolumeLayout> layouts = new HashMap<>();
    /** The deployments in which a volume is about to change hands. */
    private final Set<String> regrouping = new HashSet<>();
    private final VolumePlan plan = new VolumePlan(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(),
            new HashMap<>(), new ArrayList<>(), new ArrayList<>());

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
        Map<String, String> unsettled = regroup();
        List<Unit> units = new ArrayList<>();
        specs.values().stream().filter(InstanceSpec::hasVolumes)
                .collect(Collectors.groupingBy(InstanceSpec::volumeUnit, TreeMap::new, Collectors.toList()))
                .forEach((key, members) -> members.stream().flatMap(spec -> spec.options().volumes().mounts().stream()
                                .map(mount -> unsettled.get(spec.ownerOf(mount) + "/" + mount.name())))
                        .filter(Objects::nonNull).findFirst().ifPresentOrElse(why -> keepWaiting(members, why),
                                () -> units.add(new Unit(key, members, homes.ofUnit(key, members)))));
        units.forEach(unit -> mainHolder(unit).ifPresent(holder -> placeHeld(unit, holder)));
        units.stream().filter(unit -> unit.held().isEmpty()).forEach(this::placeUnheld);
        // Moves under way keep their room.
        units.stream().filter(this::mustMove).sorted(Comparator.comparing(unit -> storedTarget(unit).isEmpty()))
                .forEach(this::chooseTarget);
        Map<String, Unit> byVolume = new HashMap<>();
        units.forEach(unit -> unit.volumes().forEach(entry -> byVolume.put(entry.id(), unit)));
        Map<InstanceKey, String> standbys = new HashMap<>();
        // A regrouping releases volumes by itself.
        homes.all().filter(entry -> !regrouping.contains(entry.instance().deployment()))
                .map(entry -> new VolumePlan.Change(entry, targetOf(entry, byVolume.get(entry.id())),
                        protectionOf(entry, byVolume.get(entry.id()), standbys)))
                .filter(change -> !change.applyTo(change.seen().record()).equals(change.seen().record()))
                .forEach(plan.changes()::add);
        return plan;
    }

    /**
     * It follows the roles and not the instances, so a volume that is idle now is protected too.
     *
     * @param unit null if no instance needs the volume
     * @param standbys those that were chosen so far, by their units
     */
    private Protection protectionOf(Entry entry, Unit unit, Map<InstanceKey, String> standbys) {
        Volume volume = entry.record();
        VolumeLayout layout = layouts.get(entry.instance().deployment());
        List<VolumeOptions> users = layout.roles().stream()
                .filter(role -> volume.unit().isGroup() ? role.inGroup() : role.name().equals(volume.instance().role()))
                .filter(any -> volume.isDeclaredIn(layout) && volume.mayBelongTo(layout.project(), layout.createdAtMillis()))
                .map(role -> role.options().volumes()).toList();
        Protection wanted = volume.protection().withKeys(
                users.stream().anyMatch(VolumeOptions::isDurable), users.stream().anyMatch(VolumeOptions::automaticFailover));
        if (!wanted.automatic() || !entry.isHeld()) {
            return wanted;
        }
        if (unit == null) {
            return fleet.drained().stream().anyMatch(node -> node.value().equals(wanted.standby())) ? wanted.withStandby("")
                    : wanted;
        }
        return wanted.withStandby(standbys.computeIfAbsent(unit.key(), key -> standbyOf(unit)));
    }

    /**
     * A standby stays through its own restarts, because another would have to copy everything. One without room stays unless
     * another has room or the holder is away. The result is empty if there is none.
     */
    private String standbyOf(Unit unit) {
        Predicate<NodeId> isFree = node -> !fleet.drained().contains(node)
                && unit.held().stream().noneMatch(entry -> entry.holder().equals(node));
        Predicate<NodeId> takesUnit = node -> isAvailable(node) && shortage(unit, unit.members(), node).isEmpty()
                && !lacksIdsThatOthersHave(unit, node);
        boolean isUrgent = awayVolume(unit).isPresent();
        Optional<NodeId> present = unit.held().stream().map(entry -> entry.record().protection().standby())
                .filter(name -> !name.isEmpty()).map(NodeId::new).filter(isFree).findFirst();
        Optional<ComputeNode> holder = mainHolder(unit).map(nodes::get);
        return present.filter(node -> takesUnit.test(node) || (!isAvailable(node) && (!isUrgent || nodes.containsKey(node))))
                .or(() -> nodes.keySet().stream().filter(isFree.and(takesUnit)).min(Comparator
                        .comparing((NodeId node) -> holder.filter(own -> own.faultDomain().equals(nodes.get(node).faultDomain()))
                                .isPresent())
                        .thenComparingInt(this::takenPlaces)))
                .or(() -> present.filter(node -> !isUrgent || !isAvailable(node))).map(NodeId::value).orElse("");
    }

    /** Notes the deployments whose records must follow their roles. Returns why volumes cannot be used yet, by their names. */
    private Map<String, String> regroup() {
        Map<String, String> unsettled = new HashMap<>();
        homes.all().map(Entry::record).collect(Collectors.groupingBy(volume -> volume.instance().deployment()))
                .forEach((name, records) -> {
                    VolumeLayout layout = VolumeDeclarations.layout(fleet.deployment(name));
                    layouts.put(name, layout);
                    Regrouping.Result next = Regrouping.of(layout, records);
                    Optional<String> away = records.stream().map(Entry::new)
                            .filter(entry -> entry.isHeld() && entry.isMoving() && !nodes.containsKey(entry.holder())).findFirst()
                            .map(entry -> Regrouping.CONFLICT + entry.record().fullName() + " may have files; "
                                    + entry.textOfAway());
                    next.unsettled().forEach((volume, why) -> unsettled.put(volume, away.orElse(why)));
                    if (next.unsettled().containsValue(Regrouping.PENDING)) {
                        regrouping.add(name);
                    }
                    if (!next.volumes().equals(records)) {
                        plan.regroupings().add(layout);
                    }
                });
        return unsettled;
    }

    /** The node where all volumes of the unit come together. */
    private Optional<NodeId> mainHolder(Unit unit) {
        return unit.held().stream().min(Comparator.comparing((Entry entry) -> fleet.drained().contains(entry.holder()))
                .thenComparing(Entry::isMoving).thenComparingLong(entry -> -entry.record().usage().usedBytes())
                .thenComparing(Entry::holder)).map(Entry::holder);
    }

    private Optional<Entry> awayVolume(Unit unit) {
        return unit.held().stream().filter(entry -> !nodes.containsKey(entry.holder())).findFirst();
    }

    /** A group that runs there is not stopped for a further instance. That waits by itself. */
    private void placeHeld(Unit unit, NodeId holder) {
        List<InstanceSpec> present = unit.members().stream().filter(spec -> room.mayRun(holder, spec.key())).toList();
        String remedy = "; its volume is there, and a drain would move it";
        Optional<String> obstacle = awayVolume(unit).map(Entry::textOfAway)
                .or(() -> shortage(unit, present.isEmpty() ? unit.members() : present, holder).map(why -> why + remedy));
        if (obstacle.isPresent()) {
            keepWaiting(unit.members(), obstacle.get());
            return;
        }
        if (unit.key().isGroup()) {
            lack(present, holder).ifPresent(why -> present.forEach(spec -> plan.cramped().put(spec.copy(), why)));
        }
        present.forEach(spec -> pin(unit, spec, holder));
        unit.members().stream().filter(spec -> !present.contains(spec)).forEach(spec -> shortage(unit, List.of(spec), holder)
                .ifPresentOrElse(why -> keepWaiting(List.of(spec), why + remedy), () -> pinOnceStopped(unit, spec, holder)));
    }

    /** A version without the volume may have run anywhere. */
    private void pinOnceStopped(Unit unit, InstanceSpec spec, NodeId holder) {
        nodes.keySet().stream().filter(node -> !room.mayRun(holder, spec.key()) && answers(node)
                        && fleet.copiesOn(node, spec.key()).anyMatch(status -> status.pid() != 0)).findFirst()
                .ifPresentOrElse(node -> keepWaiting(List.of(spec), VolumePlan.AWAITS_STOP + node.value()),
                        () -> pin(unit, spec, holder));
    }

    private void placeUnheld(Unit unit) {
        if (unit.key().isGroup()) {
            placeUnheldGroup(unit);
            return;
        }
        InstanceSpec spec = unit.members().getFirst();
        NodeId node = current.get(spec.key());
        if (!homes.isKnown() && node == null) {
            keepWaiting(unit.members(), UNREAD);
        } else if (unit.volumes().stream().anyMatch(Entry::hasContent)) {
            if (node != null && (!answers(node) || lacksIdsThatOthersHave(unit, node))) {
                current.remove(spec.key());
            }
            storedTarget(unit).ifPresent(target -> pin(unit, spec, target));
        } else if (node != null && (!homes.isKnown() || takesFilesOver(spec))) {
            pin(unit, spec, node);
        }
    }

    /** Placement would spread the members, so they are always pinned. */
    private void placeUnheldGroup(Unit group) {
        List<NodeId> present = group.members().stream().map(spec -> current.get(spec.key())).filter(Objects::nonNull).distinct()
                .filter(node -> answers(node) && shortage(group, group.members(), node).isEmpty())
                .sorted(Comparator.comparing(node -> group.members().stream()
                        .filter(spec -> !room.mayRun(node, spec.key())).count())).toList();
        Optional<NodeId> chosen = !homes.isKnown() ? present.stream().findFirst() : storedTarget(group)
                .or(() -> present.stream().filter(node -> isAvailable(node) && !lacksIdsThatOthersHave(group, node)).findFirst())
                .or(() -> nodeFor(group)).or(() -> present.stream().findFirst());
        chosen.ifPresentOrElse(node -> {
            destinations.put(group.key(), node);
            group.members().forEach(spec -> pinOnceStopped(group, spec, node));
        }, () -> keepWaiting(group.members(), homes.isKnown() ? whyNoNodeFor(group) : UNREAD));
    }

    /** The emptiest node that takes all members. */
    private Optional<NodeId> nodeFor(Unit group) {
        return nodes.keySet().stream().filter(node -> isAvailable(node) && shortage(group, group.members(), node).isEmpty())
                .min(Comparator.comparing((NodeId node) -> nodeNeeds(group).isLastResort(nodes.get(node).images()))
                        .thenComparingInt(this::takenPlaces));
    }

    private String whyNoNodeFor(Unit group) {
        return nodes.keySet().stream().filter(this::isAvailable).max(Comparator.comparingLong(room::freeMemoryMib))
                .flatMap(node -> shortage(group, group.members(), node))
                .orElse("all compute nodes are down, drained or stopping")
                + "; the " + group.members().size() + " instances that share volumes need one node";
    }

    /** Such a node refuses a snapshot with owners. It may have got the instance before that was known. */
    private boolean lacksIdsThatOthersHave(Unit unit, NodeId node) {
        NodeNeeds needs = nodeNeeds(unit);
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

    private void pin(Unit unit, InstanceSpec spec, NodeId node) {
        destinations.put(unit.key(), node);
        plan.pinned().put(spec.key(), node);
        current.put(spec.key(), node);
        if (room.fits(node, needs(spec))) {
            room.take(node, needs(spec));
        }
    }

    private void keepWaiting(List<InstanceSpec> instances, String why) {
        for (InstanceSpec spec : instances) {
            plan.waiting().put(spec.key(), why);
            current.remove(spec.key());
        }
    }

    /** What the node lacks to have these instances of the unit. */
    private Optional<String> shortage(Unit unit, List<InstanceSpec> instances, NodeId id) {
        ComputeNode node = nodes.get(id);
        if (!node.suits(nodeNeeds(unit))) {
            return Optional.of(id.value() + NodeNeeds.UNSUITED + node.problem(nodeNeeds(unit)));
        }
        List<InstanceSpec> arriving = instances.stream().filter(spec -> !room.mayRun(id, spec.key())).toList();
        if (arriving.isEmpty()) {
            return Optional.empty();
        }
        int taken = takenPlaces(id);
        long wanted = arriving.stream().filter(spec -> !id.equals(current.get(spec.key()))).count();
        if (node.maxInstances() > 0 && taken + wanted > node.maxInstances()) {
            return Optional.of(InstanceInfo.NO_PLACE + id.value() + " runs " + taken + " instances, "
                    + (taken >= node.maxInstances() ? "which is its limit" : "and its limit is " + node.maxInstances()));
        }
        return lack(instances, id);
    }

    /** The memory or CPU that the node lacks for all of these. */
    private Optional<String> lack(List<InstanceSpec> instances, NodeId node) {
        CapacityLedger trial = room.copy();
        for (InstanceSpec spec : instances) {
            if (!trial.fits(node, needs(spec))) {
                return Optional.of(trial.lack(List.of(node), needs(spec)));
            }
            trial.take(node, needs(spec));
        }
        return Optional.empty();
    }

    private int takenPlaces(NodeId node) {
        return Collections.frequency(current.values(), node) + Collections.frequency(plan.targets().values(), node);
    }

    private NodeNeeds nodeNeeds(Unit unit) {
        NodeNeeds needs = unit.members().stream().map(NodeNeeds::of).reduce(NodeNeeds::and).orElseThrow();
        return mainHolder(unit).map(nodes::get).map(holder -> needs.leaving(holder.images())).orElse(needs);
    }

    private boolean answers(NodeId node) {
        return nodes.containsKey(node) && nodes.get(node).presence() != Presence.UNREACHABLE;
    }

    private boolean isAvailable(NodeId node) {
        return nodes.containsKey(node) && nodes.get(node).presence() == Presence.AVAILABLE;
    }

    private boolean mustMove(Unit unit) {
        return mainHolder(unit).filter(fleet.drained()::contains).isPresent() && awayVolume(unit).isEmpty();
    }

    /** The target in the records, while it can take the unit. */
    private Optional<NodeId> storedTarget(Unit unit) {
        return unit.volumes().stream().map(entry -> entry.home().moveTarget()).filter(name -> !name.isEmpty()).map(NodeId::new)
                .filter(node -> isAvailable(node) && shortage(unit, unit.members(), node).isEmpty()).findFirst();
    }

    private void chooseTarget(Unit unit) {
        Optional<Entry> lost = unit.held().stream().filter(entry -> !entry.home().lost().isEmpty()).findFirst();
        if (lost.isPresent()) {
            noteStuck(unit, "its volume is lost; " + lost.get().textOfFailover());
            return;
        }
        if (unit.members().stream().anyMatch(spec -> takesFilesOver(spec) && plan.pinned().containsKey(spec.key()))) {
            noteStuck(unit, "the update that gives it a new volume has to end first");
            return;
        }
        storedTarget(unit).or(() -> newTarget(unit)).ifPresent(target -> {
            destinations.put(unit.key(), target);
            for (InstanceSpec spec : unit.members()) {
                plan.targets().put(spec.key(), target);
                room.take(target, needs(spec));
            }
        });
    }

    private Optional<NodeId> newTarget(Unit unit) {
        if (unit.key().isGroup()) {
            Optional<NodeId> target = nodeFor(unit);
            if (target.isEmpty()) {
                noteStuck(unit, whyNoNodeFor(unit));
            }
            return target;
        }
        Map<InstanceKey, NodeId> others = new HashMap<>(current);
        others.putAll(plan.targets());
        others.remove(unit.key());
        SortedSet<InstanceKey> keys = new TreeSet<>(others.keySet());
        keys.add(unit.key());
        Placement.Result result = Placement.place(keys,
                key -> key.equals(unit.key()) ? nodeNeeds(unit) : NodeNeeds.of(specs.get(key)), others, nodes.values(),
                room.copy(), key -> needs(specs.get(key)));
        Optional.ofNullable(result.unplaced().get(unit.key())).ifPresent(why -> noteStuck(unit, why));
        return Optional.ofNullable(result.placed().get(unit.key()));
    }

    private void noteStuck(Unit unit, String why) {
        unit.members().forEach(spec -> plan.stuck().put(spec.key(), why));
    }

    /** @param unit null if no instance needs the volume */
    private Optional<String> targetOf(Entry entry, Unit unit) {
        if (unit == null) {
            return Optional.of("").filter(none -> entry.isHeld() && fleet.drained().contains(entry.holder()));
        }
        // A released volume forgets a target that its instance does not go to.
        return Optional.ofNullable(destinations.get(unit.key())).map(NodeId::value)
                .filter(node -> entry.isHeld() ? !node.equals(entry.home().node()) : node.equals(entry.home().moveTarget()));
    }

    private static List<Need> needs(InstanceSpec spec) {
        return List.of(Need.of(spec));
    }
}
