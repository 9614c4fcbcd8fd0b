package io.lazuli.host.room;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tmpfs as one process sees it, see proc_pid_mountinfo(5).
 *
 * @param device as {@code stat} gives it. It is the same for all mounts of one file system
 * @param path leads there from the node, through the root of that process. Each character stands for one byte
 */
record TmpfsMount(long device, String path, boolean writable) {

    /** How the node can measure it. */
    enum Access {
        DIRECT,
        /** A directory on the way is closed to the node's user, or the JVM may be unable to spell the path. */
        BY_TOOL,
        /** Its process has ended, or the path leads to another file system now. */
        NONE
    }

    /** A build can mount by itself, so its table can have any length. */
    private static final int MAX_TABLE_BYTES = 1 << 20;
    private static final Pattern LINE =
            Pattern.compile("(?d)[0-9]+ [0-9]+ ([0-9]{1,9}):([0-9]{1,9}) [^ ]+ (/[^ ]*) (r[ow])[^ ]* (?:[^ ]+ ){0,8}- tmpfs .*");

    /** It is empty if the process is gone. Blocks. */
    static List<TmpfsMount> of(long pid) {
        try (InputStream table = Files.newInputStream(ProcessStat.PROC.resolve(pid + "/mountinfo"))) {
            return parse(pid, new String(table.readNBytes(MAX_TABLE_BYTES), StandardCharsets.ISO_8859_1));
        } catch (IOException gone) {
            return List.of();
        }
    }

    static List<TmpfsMount> parse(long pid, String table) {
        return Pattern.compile("\n").splitAsStream(table).map(LINE::matcher).filter(Matcher::matches)
                .map(line -> new TmpfsMount(device(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))),
                        ProcessStat.PROC + "/" + pid + "/root" + OwnCgroup.unescape(line.group(3)), line.group(4).equals("rw")))
                .toList();
    }

    /** As makedev(3) for the numbers that Linux gives out. */
    static long device(long major, long minor) {
        return (minor & 0xFF) | (major << 8) | ((minor & ~0xFFL) << 12);
    }

    /** Blocks. */
    Access access() {
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(path)) {
            return Access.BY_TOOL;
        }
        try {
            return Files.getAttribute(Path.of(path), "unix:dev").equals(device) ? Access.DIRECT : Access.NONE;
        } catch (AccessDeniedException closed) {
            return Access.BY_TOOL;
        } catch (IOException gone) {
            return Access.NONE;
        }
    }

    /** The bytes of its files, also of deleted ones that are still open. It is for {@link Access#DIRECT}. Blocks. */
    long usedBytes() {
        File top = new File(path);
        long freeBytes = top.getFreeSpace();
        // Both are 0 once the process has ended, so this order never makes a file system look full.
        return Math.max(0, top.getTotalSpace() - freeBytes);
    }
}
