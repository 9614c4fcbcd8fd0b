package io.lazuli.volume.snapshot.linux;

/** What a file system's ctime says about stores through a shared mapping. */
public enum FileSystemKind {
    /** A sync write-protects the pages, so the next store moves the ctime: ext4, XFS and btrfs. */
    WRITE_PROTECTING,
    /** Even the first store through a new mapping may leave the ctime alone: tmpfs. */
    MEMORY,
    OTHER;

    private static final int EXT4 = 0xef53;
    static final int XFS = 0x58465342;
    private static final int BTRFS = 0x9123683e;
    private static final int TMPFS = 0x01021994;

    static FileSystemKind of(int magic) {
        return switch (magic) {
            case EXT4, XFS, BTRFS -> WRITE_PROTECTING;
            case TMPFS -> MEMORY;
            default -> OTHER;
        };
    }
}
