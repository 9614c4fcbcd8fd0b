package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.volume.VolumeText;
import io.lazuli.kernel.config.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells what is new about the volumes of a deployment. Pure. */
final class VolumesText {

    private VolumesText() {}

    /**
     * One line for each volume that is new or changed. A role that has several instances with volumes for the first time gets
     * the lines of all its volumes, and what its instances must not expect.
     *
     * @param before empty if the deployment is new
     */
    static List<String> news(Optional<Deployment> before, Deployment after) {
        List<String> lines = new ArrayList<>();
        boolean anyIsSplit = false;
        for (Deployment.Role role : after.roles()) {
            Optional<Deployment.Role> earlier = before.stream().flatMap(deployment -> deployment.roles().stream())
                    .filter(one -> one.name().equals(role.name())).findFirst();
            boolean split = hasSeveralCopies(role) && earlier.filter(VolumesText::hasSeveralCopies).isEmpty();
            List<Deployment.DeclaredVolume> known = earlier.map(VolumesText::volumesOf).orElse(List.of());
            volumesOf(role).stream().filter(volume -> volume.shared() == null && (split || !known.contains(volume)))
                    .forEach(volume -> lines.add("Volume '" + volume.name() + "' of " + role.name() + " keeps " + volume.path()
                            + "/, up to " + Sizes.format(volume.sizeBytes())
                            + (role.instances() > 1 ? " for each of its " + role.instances() + " instances." : ".")));
            anyIsSplit |= split;
        }
        List<String> knownShared = before.map(VolumesText::sharedVolumes).orElse(List.of());
        sharedVolumes(after).stream().filter(line -> !knownShared.contains(line)).forEach(lines::add);
        if (!lines.isEmpty() && before.stream().flatMap(one -> one.roles().stream()).allMatch(role -> role.volumes() == null)) {
            lines.add("The cloud takes snapshots by itself; 'lazuli volume show " + after.name() + "' lists them.");
        }
        if (anyIsSplit) {
            lines.add("Instances share nothing: each has its own volume.");
        }
        return lines;
    }

    /** A line for each. */
    private static List<String> sharedVolumes(Deployment deployment) {
        Map<String, List<String>> users = new TreeMap<>();
        for (Deployment.Role role : deployment.roles()) {
            volumesOf(role).stream().filter(volume -> volume.shared() != null).forEach(volume -> users.computeIfAbsent(
                    "Volume '" + volume.name() + "', up to " + Sizes.format(volume.sizeBytes()), any -> new ArrayList<>())
                    .add(VolumeText.user(new VolumeApi.User(role.name(), volume.path(), volume.readOnly() != null))));
        }
        return users.entrySet().stream()
                .map(volume -> volume.getKey() + ", is shared on one node by " + String.join(", ", volume.getValue()) + ".")
                .toList();
    }

    private static boolean hasSeveralCopies(Deployment.Role role) {
        return role.instances() > 1 && volumesOf(role).stream().anyMatch(volume -> volume.shared() == null);
    }

    private static List<Deployment.DeclaredVolume> volumesOf(Deployment.Role role) {
        return role.volumes() == null ? List.of() : role.volumes();
    }
}
