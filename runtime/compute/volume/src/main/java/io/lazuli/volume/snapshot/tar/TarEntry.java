package io.lazuli.volume.snapshot.tar;

import java.util.Map;

/**
 * The header of one member of a tar stream. Paths are bytes, as the file system has them. An id is -1 if it is no number.
 *
 * @param attributes the pax records of its ACLs and of its extended attributes of the namespace {@code user}. Each character
 *     stands for one byte
 */
public record TarEntry(byte[] path, char type, int permissions, long mtimeNanos, long lengthBytes, byte[] linkTarget,
        long uid, long gid, Map<String, String> attributes) {

    public static final char FILE = '0';
    public static final char HARD_LINK = '1';
    public static final char LINK = '2';
    public static final char CHARACTER_DEVICE = '3';
    public static final char BLOCK_DEVICE = '4';
    public static final char DIRECTORY = '5';
    public static final char PIPE = '6';

    /** An entry without attributes. */
    public TarEntry(byte[] path, char type, int permissions, long mtimeNanos, long lengthBytes, byte[] linkTarget, long uid,
            long gid) {
        this(path, type, permissions, mtimeNanos, lengthBytes, linkTarget, uid, gid, Map.of());
    }

    /** An entry of root. */
    public TarEntry(byte[] path, char type, int permissions, long mtimeNanos, long lengthBytes, byte[] linkTarget) {
        this(path, type, permissions, mtimeNanos, lengthBytes, linkTarget, 0, 0);
    }
}
