package io.lazuli.spec.role;

import java.util.List;

/**
 * How a role's process differs from that of its image. An empty text leaves the image's value.
 *
 * @param replacesEntrypoint whether {@code entrypoint} applies, even if it is empty. The image's command is then dropped
 * @param user as {@code USER} or {@code USER:GROUP}, by name or number
 * @param stopSignal a name such as {@code SIGQUIT}, or a number
 * @param mayFinish whether {@code restart = on-failure}: an instance whose program exits with 0 by itself is done
 */
public record ImageProcess(
        boolean replacesEntrypoint, List<String> entrypoint, String workingDirectory, String user, String stopSignal,
        boolean mayFinish) {

    public static final ImageProcess OF_IMAGE = new ImageProcess(false, List.of(), "", "", "");

    public ImageProcess {
        entrypoint = List.copyOf(entrypoint);
    }

    public ImageProcess(
            boolean replacesEntrypoint, List<String> entrypoint, String workingDirectory, String user, String stopSignal) {
        this(replacesEntrypoint, entrypoint, workingDirectory, user, stopSignal, false);
    }
}
