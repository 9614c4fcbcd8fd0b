package io.lazuli.spec.role;

import java.util.Map;

/**
 * What the container of an image gets from the format level {@code COMPOSE} on.
 *
 * @param embedsSecrets whether {@code $(secret:KEY)} in settings, commands and mounted files stands for a secret setting
 * @param tmpfs the directories in memory by their absolute paths, each with a text that {@link TmpfsOptions} reads
 * @param nodeTimeZone whether it has the time zone of its node
 */
public record ContainerOptions(boolean embedsSecrets, Map<String, String> tmpfs, boolean nodeTimeZone) {

    public static final ContainerOptions NONE = new ContainerOptions(false, Map.of(), false);

    public ContainerOptions {
        tmpfs = Map.copyOf(tmpfs);
    }
}
