package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.kernel.config.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Tells which volumes the roles of a deployment have. */
final class VolumesText {

    private VolumesText() {}

    /** One line for each volume of the wanted roles, and what their instances must not expect. */
    static List<String> of(Deployment deployment, Predicate<Deployment.Role> wanted) {
        List<String> lines = new ArrayList<>();
        deployment.roles().stream().filter(role -> role.volumes() != null).filter(wanted).forEach(role -> role.volumes()
                .forEach(volume -> lines.add("Volume '" + volume.name() + "' of " + role.name() + " keeps " + volume.path()
                        + "/, up to " + Sizes.format(volume.sizeBytes())
                        + (role.instances() > 1 ? " for each of its " + role.instances() + " instances." : "."))));
        if (!lines.isEmpty()) {
            lines.add("Instances share nothing: each has its own volume.");
        }
        return lines;
    }
}
