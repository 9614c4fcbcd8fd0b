package io.lazuli.volume.snapshot.tar;

/** The header of one member of a tar stream. Paths are bytes, as the file system has them. */
public record TarEntry(byte[] path, char type, int permissions, long mtimeNanos, long lengthBytes, byte[] linkTarget) {

    public static final char FILE = '0';
    public static final char HARD_LINK = '1';
    public static final char LINK = '2';
    public static final char CHARACTER_DEVICE = '3';
    public static final char BLOCK_DEVICE = '4';
    public static final char DIRECTORY = '5';
    public static final char PIPE = '6';
}
