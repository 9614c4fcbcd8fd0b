package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.kernel.config.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
            volumesOf(role).stream().filter(volume -> split || !known.contains(volume))
                    .forEach(volume -> lines.add("Volume '" + volume.name() + "' of " + role.name() + " keeps " + volume.path()
                            + "/, up to " + Sizes.format(volume.sizeBytes())
                            + (role.instances() > 1 ? " for each of its " + role.instances() + " instances." : ".")));
            anyIsSplit |= split;
        }
        if (!lines.isEmpty() && before.stream().flatMap(one -> one.roles().stream()).allMatch(role -> role.volumes() == null)) {
            lines.add("The cloud takes snapshots by itself; 'lazuli volume show " + after.name() + "' lists them.");
        }
        if (anyIsSplit) {
            lines.add("Instances share nothing: each has its own volume.");
        }
        return lines;
    }

    private static boolean hasSeveralCopies(Deployment.Role role) {
        return role.instances() > 1 && !volumesOf(role).isEmpty();
    }

    private static List<Deployment.DeclaredVolume> volumesOf(Deployment.Role role) {
        return role.volumes() == null ? List.of() : role.volumes();
    }
}
