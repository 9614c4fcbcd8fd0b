package io.lazuli.host.program;

import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.container.ServiceEntrypoint;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a run from starting a second server on the volumes of an instance, or warns in its log that it may. Lock files with
 * process ids do not prevent that, because each run has its own namespaces. Blocks.
 */
record LiveVolumeGuard(CodeSpec code, InstanceLog log) {

    /** The words of such a run are only arguments. With an image of its own they replace the worker's command. */
    void warnOfWorkerCode() {
        if (code.besideInstance().equals(Optional.of(RoleKind.WORKER)) && !code.options().hasOwnImage()) {
            warn("the worker's own code runs a second time on " + volume());
        }
    }

    /**
     * The launch without an entrypoint that is known to start services. A job keeps one that its own keys name.
     *
     * @param entrypoint the first arguments of the launch
     */
    ImageLaunch guard(ImageLaunch launch, List<String> entrypoint, ServiceEntrypoint.ImageFiles files) throws IOException {
        ImageOptions image = code.options().image();
        boolean job = code.besideInstance().equals(Optional.of(RoleKind.JOB));
        if (code.besideInstance().isEmpty() || entrypoint.isEmpty() || image.startsWithProfile()
                || (job && image.process().replacesEntrypoint())) {
            return launch;
        }
        Optional<ServiceEntrypoint> known = ServiceEntrypoint.of(entrypoint, files);
        List<String> command = Stream.concat(known.stream().flatMap(found -> found.rest().stream()),
                launch.arguments().stream().skip(entrypoint.size())).toList();
        if (known.isPresent() && !command.isEmpty()) {
            log.write("WARNING", "the entrypoint '" + entrypoint.getFirst() + "' is skipped, because " + known.get().supervisor()
                    + " would start the image's services a second time on " + volume()
                    + "; the command runs without its setup, as the image's user, who may be root");
            if (!known.get().rest().isEmpty() && !job) {
                warnOfEntrypoint(command.getFirst());
            }
            return launch.withArguments(command);
        }
        // The author of a job has chosen its image for this volume.
        if (known.isPresent() || !job) {
            warnOfEntrypoint(entrypoint.getFirst());
        }
        return launch;
    }

    private void warnOfEntrypoint(String program) {
        warn("the entrypoint '" + program + "' runs first, and may start a second server on " + volume());
    }

    private void warn(String risk) {
        log.write("WARNING", risk + "; 'lazuli run -i " + code.key().deployment() + "/" + code.key().role()
                + " -- COMMAND' runs only that command");
    }

    private String volume() {
        return "the volume of " + code.options().volumes().ownerRole() + "/" + code.options().volumes().ownerIndex();
    }
}
