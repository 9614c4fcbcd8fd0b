package io.lazuli.fabric.controller;

import io.lazuli.fabric.volume.Snapshot;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the volumes are, as the controller has last read it. That may be outdated, so nodes check the records themselves. */
final class VolumeHomes {

    /** What placement needs of a volume's record. */
    record Entry(String id, InstanceKey instance, String name, VolumeHome home, long usedBytes, Optional<Long> snapshotAtMillis,
            int version) {

        static List<Entry> of(List<Volume> volumes) {
            return volumes.stream().filter(volume -> !volume.isDeleted()).map(volume -> new Entry(
                    volume.id(), volume.instance(), volume.mount().name(), volume.home(), volume.usage().usedBytes(),
                    volume.newest().map(Snapshot::atMillis), volume.owner().version())).toList();
        }

        /** Only while it is held. */
        NodeId holder() {
            return new NodeId(home.node());
        }

        boolean isHeld() {
            return home.isHeld();
        }

        boolean isMoving() {
            return home.move() != VolumeHome.Move.NONE || !home.moveTarget().isEmpty();
        }

        boolean hasContent() {
            return isHeld() || snapshotAtMillis.isPresent() || !home.directories().isEmpty();
        }

        String textOfAway() {
            return "its volume is on " + home.node() + ", which is away; start that node, or " + textOfFailover();
        }

        String textOfFailover() {
            return snapshotAtMillis.map(millis -> Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS))
                    .map(time -> "give up the writes since the snapshot of " + time)
                    .orElse("give up all its files, which have no snapshot,")
                    + " with 'lazuli volume failover " + instance + "/" + name + "'";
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
        replace(Set.copyOf(byInstance.keySet()), entries);
    }

    /** @param entries all volumes of these instances */
    void replace(Set<InstanceKey> instances, List<Entry> entries) {
        byInstance.keySet().removeAll(instances);
        byInstance.putAll(entries.stream().collect(Collectors.groupingBy(Entry::instance)));
    }

    Stream<Entry> all() {
        return byInstance.values().stream().flatMap(List::stream);
    }

    /** Whether a volume of the instance has yet to get the snapshot that precedes the instance's version. */
    boolean awaitsSnapshot(InstanceSpec spec) {
        return of(spec).stream().anyMatch(entry -> entry.isHeld() && entry.version() < spec.volumeVersion().number());
    }

    /** Those that the instance declares. */
    List<Entry> of(InstanceSpec spec) {
        return of(spec.key(), spec.options().volumes());
    }

    List<Entry> of(InstanceKey instance, VolumeOptions declared) {
        return byInstance.getOrDefault(instance, List.of()).stream()
                .filter(entry -> declared.mounts().stream().anyMatch(mount -> mount.name().equals(entry.name()))).toList();
    }
}
