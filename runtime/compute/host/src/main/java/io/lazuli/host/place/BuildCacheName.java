package io.lazuli.host.place;

import io.lazuli.spec.instance.InstanceKey;
import java.nio.file.Path;

/** Names the directory in which a node keeps what the builds of one deployment have cached. */
public final class BuildCacheName {

    /** Below the node's data directory. */
    public static final String PARENT = "host/builds/caches";

    private BuildCacheName() {}

    /** Two projects can build for one free name, and the names of projects are used again. */
    public static String of(String deployment, long tenure, String project, long projectCreatedAtMillis) {
        return InstanceKey.checkedName(deployment) + "." + tenure + "." + project + "." + projectCreatedAtMillis;
    }

    /** The project in the name of a cache. It is empty for any other name. */
    public static String projectOf(Path cache) {
        String[] parts = cache.getFileName().toString().split("\\.", -1);
        return parts.length == 4 ? parts[2] : "";
    }

    static boolean isBefore(Path cache, String deployment, long tenure) {
        String[] parts = cache.getFileName().toString().split("\\.", 3);
        return parts.length == 3 && parts[0].equals(deployment) && parts[1].matches("[0-9]{1,18}")
                && Long.parseLong(parts[1]) < tenure;
    }
}
