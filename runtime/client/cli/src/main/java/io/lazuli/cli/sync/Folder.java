package io.lazuli.cli.sync;

import io.lazuli.sync.Direction;
import java.nio.file.Path;
import java.util.List;

/**
 * A folder and what it is synced with.
 *
 * @param path absolute
 * @param target {@code CONTAINER[/PREFIX]}, a link, or {@code file:} and the absolute path of a file with a link
 * @param account empty if it is not named or known yet
 * @param via further nodes for a link
 * @param cloud the options that name the cloud; none for a link
 * @param synced whether it has had a state, so that it counts as not mounted without one
 */
record Folder(Path path, String target, String account, List<String> via, List<String> cloud, boolean synced,
        Direction direction, List<String> ignore) {

    static final String FILE = "file:";

    Folder withTarget(String other, String ofAccount) {
        return new Folder(path, other, ofAccount, via, cloud, synced, direction, ignore);
    }

    Folder withSynced(boolean now) {
        return new Folder(path, target, account, via, cloud, now, direction, ignore);
    }

    /** The name of a file within it, as the cloud has it below the prefix. */
    String nameOf(Path within) {
        return path.relativize(within).toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** The target may be a secret. */
    @Override
    public String toString() {
        return path.toString();
    }
}
