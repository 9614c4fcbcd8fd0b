package io.lazuli.host.ids;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Handles trees that may belong to the ids of images, as root of the {@link IdSpace}. No link is followed, at the top or below.
 * The directories above the top must be the node's own. Each call starts a process and blocks. Any thread.
 */
public final class OwnedFiles {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private OwnedFiles() {}

    /** It need not exist. */
    public static void remove(Path top) throws IOException {
        IdSpace.get().namespace().deleteTree(top);
    }

    /** What it takes on the disk. Files that vanish meanwhile are not counted, and neither is a top that does not exist. */
    public static long bytes(Path top) throws IOException {
        String kibibytes =
                run("/bin/sh", "-c", "du -skx \"$0\" || [ $? = 1 ]", top.toAbsolutePath().toString()).split("\t", 2)[0];
        return kibibytes.isEmpty() ? 0 : Long.parseLong(kibibytes) << 10;
    }

    /** Gives a whole tree to these ids of an image. */
    public static void chownTree(Path top, int uid, int gid) throws IOException {
        run("chown", "-hRP", owner(uid, gid), top.toAbsolutePath().toString());
    }

    /** Gives a whole tree to the node's user. */
    public static void reclaimTree(Path top) throws IOException {
        run("chown", "-hRP", "+0:+0", top.toAbsolutePath().toString());
    }

    /** The plus marks a number. */
    private static String owner(int uid, int gid) {
        return "+" + IdSpace.get().inside(uid) + ":+" + IdSpace.get().inside(gid);
    }

    private static String run(String... command) throws IOException {
        return IdSpace.get().namespace().run(TIMEOUT, command);
    }
}
