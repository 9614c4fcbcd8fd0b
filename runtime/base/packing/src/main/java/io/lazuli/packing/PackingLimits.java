package io.lazuli.packing;

/** What a package, and the folder or archive of which it is made, may be at most. */
public final class PackingLimits {

    public static final long MAX_PACKAGE_BYTES = 1L << 30;
    /** The archive's list of its entries, which is in the heap while the archive is open. */
    public static final int MAX_DIRECTORY_BYTES = 64 << 20;
    /** Files, folders and links. They are all in the heap while a package is made. */
    static final int MAX_ITEMS = 200_000;
    static final int MAX_ALL_PATHS_CHARS = 24 << 20;
    static final int MAX_DEPTH = 100;
    /** What file systems take. */
    static final int MAX_NAME_BYTES = 255;
    /** With the directory of a node before it, it must stay within the 4,095 bytes that Linux takes. */
    static final int MAX_PATH_BYTES = 3_000;
    static final int MAX_TARGET_BYTES = 1_023;
    /** Of a file that is read for the roles or for what stays out. */
    public static final int MAX_TEXT_BYTES = 256 << 10;

    private static final int MAX_UNPACKED_RATIO = 5;

    private PackingLimits() {}

    /** Of all entries of an archive of that size together. */
    public static long maxUnpackedBytes(long archiveBytes) {
        return Math.max(MAX_PACKAGE_BYTES, MAX_UNPACKED_RATIO * Math.min(archiveBytes, MAX_PACKAGE_BYTES));
    }

    static void checkUnpacked(long unpackedBytes, long archiveBytes) throws PackingException {
        if (unpackedBytes > maxUnpackedBytes(archiveBytes)) {
            throw PackingException.tooLarge("the package has more than " + (maxUnpackedBytes(archiveBytes) >> 20)
                    + " MiB unpacked");
        }
    }
}
