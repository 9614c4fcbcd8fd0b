package io.lazuli.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lazuli.api.QuickJson;
import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.cluster.NodeDisk.VolumeDirectory;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.kernel.FormatLevel;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the volumes on a disk by their markers, where the cloud does not: it is of an earlier version, or not asked. Pure. */
final class MarkerRules {

    private MarkerRules() {}

    /** A sentence for each directory whose marker does not say that a snapshot has all of it, and for takeovers. */
    static List<String> unstored(NodeDisk disk) {
        return Stream.concat(
                disk.volumeDirectories().stream().filter(directory -> !isStored(directory, true)).map(MarkerRules::describe),
                describeTakeovers(disk).stream()).toList();
    }

    /**
     * @param volumes all that a cloud of an earlier version lists
     * @param up whether the node is a member that can be reached
     */
    static List<Loss> losses(NodeDisk disk, List<VolumeApi.Summary> volumes, boolean up) {
        if (disk.formatLevel() > FormatLevel.UNDERSTOOD.highest()) {
            return List.of(new Loss("The data in " + disk.directory() + " have format level " + disk.formatLevel() + ", which"
                    + " this command line does not understand. Use one of the version that the node ran last.", false));
        }
        List<Loss> losses = new ArrayList<>();
        for (VolumeDirectory directory : disk.volumeDirectories()) {
            Optional<VolumeApi.Summary> volume = volumes.stream().filter(one -> directory.name().equals(one.id())).findAny();
            boolean sound = volume.filter(one -> one.problem() == null || !one.problem().contains("is damaged")).isPresent();
            if (!isStored(directory, sound)) {
                losses.add(new Loss(describe(directory) + volume.map(one -> ". When the node runs, it stores them in a snapshot,"
                        + " which 'lazuli volume show " + one.fullName() + "' lists.")
                        .orElse(". The cloud does not list that volume."), up && volume.isPresent()));
            }
        }
        describeTakeovers(disk).ifPresent(text -> losses.add(new Loss(text + ".", false)));
        return losses;
    }

    private static Optional<String> describeTakeovers(NodeDisk disk) {
        return disk.takeovers().map(path -> path + " may have the only copy of files that wait for a new volume");
    }

    /** A marker that cannot be read, or has a state of a later version, proves nothing. */
    private static boolean isStored(VolumeDirectory directory, boolean hasSoundSnapshot) {
        return switch (markerOf(directory).path("state").asText()) {
            case "SPARE", "UNSEEDED" -> true;
            case "CLEAN" -> hasSoundSnapshot;
            default -> false;
        };
    }

    private static String describe(VolumeDirectory directory) {
        String name = markerOf(directory).path("name").asText();
        return directory.path() + " may have the only copy of writes to " + (name.isEmpty() ? "a volume" : "the volume " + name);
    }

    private static JsonNode markerOf(VolumeDirectory directory) {
        try {
            return directory.marker().isBlank() ? MissingNode.getInstance() : QuickJson.tree(directory.marker());
        } catch (UncheckedIOException damaged) {
            return MissingNode.getInstance();
        }
    }
}
