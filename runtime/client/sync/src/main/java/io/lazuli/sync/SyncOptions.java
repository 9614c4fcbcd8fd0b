package io.lazuli.sync;

import java.nio.file.Path;
import java.util.List;

/**
 * How one folder is synced.
 *
 * @param device names this computer in conflict copies
 * @param ignore patterns as in gitignore(5); they come after the defaults and the lines of {@code .syncignore} in the folder
 * @param deletionLimit more deletions at once raise a question, and so does a tenth of it if that is most of the files
 * @param syncedBefore whether the caller remembers this folder; if it is then missing or empty, it counts as not mounted
 */
public record SyncOptions(Path folder, Direction direction, String device, List<String> ignore, int deletionLimit,
        boolean syncedBefore) {

    public static final int DEFAULT_DELETION_LIMIT = 100;
}
