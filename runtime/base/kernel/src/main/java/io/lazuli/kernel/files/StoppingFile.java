package io.lazuli.kernel.files;

import java.nio.file.Path;

/**
 * An empty file that exists while a node that stops waits for slow programs, and then for their last snapshots. Commands that
 * would kill the node wait meanwhile. They cannot ask the node, which may have no management API.
 */
public final class StoppingFile {

    /** The longest such wait: the highest {@code stop-timeout}, and a minute for last requests, pauses and snapshots. */
    public static final long MAX_MILLIS = 660_000;

    private StoppingFile() {}

    /** Its place in a node's data directory. */
    public static Path in(Path data) {
        return data.resolve("stopping-programs");
    }
}
