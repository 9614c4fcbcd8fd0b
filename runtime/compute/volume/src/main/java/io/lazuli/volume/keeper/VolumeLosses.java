package io.lazuli.volume.keeper;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the writes to volumes of which a node may have the only copy. It judges a directory as that node's keeper would. Pure.
 *
 * @param volumes all records, also those of deleted volumes
 * @param up whether the node is a member that can be reached
 */
public record VolumeLosses(List<Volume> volumes, String node, boolean up) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeLosses.class);

    /** @param disk without it, the answer has only volumes that have gone on without the node */
    public List<Loss> find(Optional<NodeDisk> disk) {
        Stream<Loss> held = disk.isEmpty() ? Stream.empty()
                : living().filter(volume -> volume.home().node().equals(node)).map(this::held);
        Stream<Loss> left = disk.filter(listed -> !listed.linksToVolumes())
                .map(listed -> listed.volumeDirectories().stream().flatMap(directory -> judge(directory).stream()))
                .orElseGet(() -> living().filter(this::mayBeStranded).map(volume -> stranded(volume, "")));
        Stream<Loss> waiting = disk.flatMap(NodeDisk::takeovers).stream().map(path -> new Loss(path + " may have the only copy of"
                + " files that wait for a new volume. Let the update that adds the volume end, or move that directory elsewhere.",
                false));
        return Stream.of(held, left, waiting).flatMap(losses -> losses).toList();
    }

    private Stream<Volume> living() {
        return volumes.stream().filter(volume -> !volume.isDeleted());
    }

    /** A node that runs deletes its directory once another holds the volume. So one that is still listed has missed that. */
    private boolean mayBeStranded(Volume volume) {
        VolumeHome home = volume.home();
        return home.isAbandonedOn(node) || (home.isHeld() && !home.node().equals(node) && !home.moveTarget().equals(node)
                && !volume.protection().standby().equals(node) && home.directories().contains(node));
    }

    private Optional<Loss> judge(NodeDisk.VolumeDirectory directory) {
        Optional<Marker> marker = markerOf(directory);
        Volume volume = volumes.stream().filter(one -> one.id().equals(directory.name())).findAny().orElse(null);
        if (volume == null) {
            return marker.filter(found -> found.state() == Marker.State.SPARE || found.state() == Marker.State.UNSEEDED)
                    .isPresent() ? Optional.empty() : Optional.of(unknown(directory, marker));
        }
        if (volume.isDeleted() || volume.home().node().equals(node)) {
            return Optional.empty();
        }
        return switch (DirectoryStatus.of(volume, node, marker, DirectoryStatus.Content.FILES).kind()) {
            case OWN, LOST, UNSYNCED, SPARE -> Optional.empty();
            case STRANDED -> Optional.of(stranded(volume, ", in " + directory.path()));
            case FOREIGN -> Optional.of(unknown(directory, marker));
        };
    }

    private static Optional<Marker> markerOf(NodeDisk.VolumeDirectory directory) {
        try {
            return Optional.ofNullable(LocalVolume.JSON.readValue(directory.marker(), Marker.class))
                    .filter(found -> found.token() != null && found.state() != null && found.reference() != null);
        } catch (JsonProcessingException e) {
            LOG.debug("{} has no marker that can be read", directory.path(), e);
            return Optional.empty();
        }
    }

    private Loss held(Volume volume) {
        return new Loss(node + " holds the volume " + volume.fullName() + ", which moves only while that node runs. If it cannot"
                + " run, 'lazuli volume failover " + volume.fullName() + "' goes on from the newest snapshot.", up);
    }

    private Loss stranded(Volume volume, String place) {
        return new Loss(node + " may have the only copy of writes to the volume " + volume.fullName() + place + ". When that node"
                + " runs, it stores them as a stranded snapshot, which 'lazuli volume show " + volume.fullName() + "' lists."
                + (up ? " Its log says why if it cannot." : ""), up);
    }

    private Loss unknown(NodeDisk.VolumeDirectory directory, Optional<Marker> marker) {
        return new Loss(directory.path() + " may have the only copy of files of "
                + marker.map(Marker::name).map(name -> "the volume " + name).orElse("a volume") + ", and " + node
                + " does not store it. Move that directory elsewhere; 'lazuli volume put' brings its folder 'data' back.", false);
    }
}
