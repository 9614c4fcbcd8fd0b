package io.lazuli.volume.snapshot.linux;

/** The bits of {@code st_mode}. */
public final class Modes {

    public static final int PIPE = 0010000;
    public static final int DIRECTORY = 0040000;
    public static final int FILE = 0100000;
    public static final int LINK = 0120000;
    public static final int PERMISSIONS = 07777;
    public static final int SET_IDS = 06000;
    public static final int OWNER_READ = 0400;
    public static final int OWNER_WRITE = 0200;
    public static final int OWNER_LIST = 0500;
    public static final int OWNER_ALL = 0700;

    private Modes() {}

    public static int type(int mode) {
        return mode & ~PERMISSIONS;
    }

    /** False for sockets and devices. */
    public static boolean isStorable(int mode) {
        int type = type(mode);
        return type == FILE || type == DIRECTORY || type == LINK || type == PIPE;
    }

    /** Whether this process, as the owner, lacks one of the permissions. */
    public static boolean denies(int mode, int permissions) {
        return (mode & permissions) != permissions && !Libc.isRoot();
    }
}
