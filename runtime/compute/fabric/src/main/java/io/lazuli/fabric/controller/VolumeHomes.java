package io.lazuli.fabric.controller;

import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeOptions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the volumes are, as the controller has last read it. That may be outdated, so nodes check the records themselves. */
final class VolumeHomes {

    /** What placement needs of a volume's record. @param record has only its newest snapshot */
    record Entry(Volume record) {

        static List<Entry> of(List<Volume> volumes) {
            return volumes.stream().filter(volume -> !volume.isDeleted())
                    .map(volume -> volume.withHistory(volume.history().withSnapshots(volume.newest().stream().toList())))
                    .map(Entry::new).toList();
        }

        String id() {
            return record.id();
        }

        InstanceKey instance() {
            return record.instance();
        }

        VolumeHome home() {
            return record.home();
        }

        /** Only while it is held. */
        NodeId holder() {
            return new NodeId(home().node());
        }

        boolean isHeld() {
            return home().isHeld();
        }

        boolean isMoving() {
            return home().move() != VolumeHome.Move.NONE || !home().moveTarget().isEmpty();
        }

        boolean hasContent() {
            return isHeld() || record.newest().isPresent() || !home().directories().isEmpty();
        }

        String textOfAway() {
            Protection protection = record.protection();
            String away = "its volume is on " + home().node() + ", which is away; ";
            if (!protection.isReady() || !record.history().damage().isEmpty()) {
                return away + "start that node, or " + textOfFailover();
            }
            return away + "it goes on at " + protection.standby() + (protection.durable() && !protection.announced()
                    ? VolumePlan.FAILS_OVER_SOON : " by itself, unless that node returns within minutes");
        }

        String textOfFailover() {
            return record.newest().map(last -> Instant.ofEpochMilli(last.atMillis()).truncatedTo(ChronoUnit.SECONDS))
                    .map(time -> "give up the writes since the snapshot of " + time)
                    .orElse("give up all its files, which have no snapshot,")
                    + " with 'lazuli volume failover " + record.fullName() + "'";
        }
    }

    private final Map<InstanceKey, List<Entry>> byInstance = new TreeMap<>();
    private boolean known;

    /** Whether all records have been read once. */
    boolean isKnown() {
        return known;
    }

    void replaceAll(List<Entry> entries) {
        known = true;
        byInstance.clear();
        replace(Set.of(), entries);
    }

    /** @param entries all volumes of these deployments */
    void replace(Set<String> deployments, List<Entry> entries) {
        byInstance.keySet().removeIf(instance -> deployments.contains(instance.deployment()));
        byInstance.putAll(entries.stream().collect(Collectors.groupingBy(Entry::instance)));
    }

    Stream<Entry> all() {
        return byInstance.values().stream().flatMap(List::stream);
    }

    /** Whether a volume of the instance has yet to get the snapshot that precedes the instance's version. */
    boolean awaitsSnapshot(InstanceSpec spec) {
        return of(spec).stream()
                .anyMatch(entry -> entry.isHeld() && entry.record().owner().version() < spec.volumeVersion().number());
    }

    /** Those that the instance declares. */
    List<Entry> of(InstanceSpec spec) {
        return of(spec.key(), spec.options().volumes());
    }

    List<Entry> of(InstanceKey instance, VolumeOptions declared) {
        return declared.mounts().stream().flatMap(mount -> byInstance
                .getOrDefault(mount.shared() ? InstanceKey.ofGroup(instance.deployment()) : instance, List.of()).stream()
                .filter(entry -> entry.record().mount().name().equals(mount.name()))).toList();
    }

    /** Those that these instances declare. A group has all shared volumes, because some may be those of jobs. */
    List<Entry> ofUnit(InstanceKey unit, List<InstanceSpec> members) {
        return Stream.concat(unit.isGroup() ? byInstance.getOrDefault(unit, List.of()).stream() : Stream.<Entry>empty(),
                members.stream().flatMap(spec -> of(spec).stream())).distinct()
                .filter(entry -> !unit.isGroup() || members.stream().allMatch(spec ->
                        entry.record().mayBelongTo(spec.tenancy().project(), spec.deploymentCreatedAtMillis()))).toList();
    }
}
