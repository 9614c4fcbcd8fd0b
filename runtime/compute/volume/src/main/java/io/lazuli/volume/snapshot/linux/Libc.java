package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The system calls that the JDK lacks. The names are those of the C library, and the numbers those of x86-64 and ARM64. */
public final class Libc {

    static final int O_RDWR = 2;
    static final int O_CREAT = 0x40;
    static final int O_EXCL = 0x80;
    static final int O_NOCTTY = 0x100;
    static final int O_NONBLOCK = 0x800;
    static final int O_DIRECTORY = Platform.isARM() ? 0x4000 : 0x10000;
    static final int O_NOFOLLOW = Platform.isARM() ? 0x8000 : 0x20000;
    static final int O_CLOEXEC = 0x80000;
    static final int O_PATH = 0x200000;
    static final int AT_FDCWD = -100;
    static final int AT_SYMLINK_NOFOLLOW = 0x100;
    static final int AT_REMOVEDIR = 0x200;
    static final int AT_EMPTY_PATH = 0x1000;
    static final int AT_STATX_DONT_SYNC = 0x4000;
    static final int EPERM = 1;
    static final int ENOENT = 2;
    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int ENXIO = 6;
    static final int E2BIG = 7;
    static final int EAGAIN = 11;
    static final int EACCES = 13;
    static final int ENOTDIR = 20;
    static final int EINVAL = 22;
    static final int ERANGE = 34;
    static final int ELOOP = 40;
    static final int ENODATA = 61;
    static final int EOPNOTSUPP = 95;
    // Older C libraries have no functions for these two.
    static final long SYS_STATX = Platform.isARM() ? 291 : 332;
    static final long SYS_GETDENTS64 = Platform.isARM() ? 61 : 217;

    private static boolean isLoaded;

    private Libc() {}

    /** Comes before any other use of this package. The library needs a directory for temporary files whose programs may run. */
    public static synchronized void load() throws IOException {
        if (isLoaded) {
            return;
        }
        if (!Platform.isLinux() || !List.of("x86-64", "aarch64").contains(Platform.ARCH)) {
            throw new IOException("volumes need Linux on x86-64 or ARM64");
        }
        System.getProperties().putIfAbsent("jna.tmpdir",
                System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir")));
        try {
            Native.register(Libc.class, Platform.C_LIBRARY_NAME);
        } catch (LinkageError e) {
            throw new IOException("the C library cannot be loaded: " + e.getMessage(), e);
        }
        isLoaded = true;
    }

    public static boolean isRoot() {
        return geteuid() == 0;
    }

    /** The effective user id of this process. */
    public static long userId() {
        return Integer.toUnsignedLong(geteuid());
    }

    /** The effective group id of this process. */
    public static long groupId() {
        return Integer.toUnsignedLong(getegid());
    }

    static byte[] terminated(byte[] name) {
        return Arrays.copyOf(name, name.length + 1);
    }

    /** It leads to this very inode, even if that is a link. */
    static byte[] procPath(int descriptor) {
        return ("/proc/self/fd/" + descriptor + "\0").getBytes(StandardCharsets.US_ASCII);
    }

    /** It leads to a name in a directory, which must be searchable. */
    static byte[] procPath(int directory, byte[] name) {
        if (directory == AT_FDCWD) {
            return terminated(name);
        }
        byte[] prefix = procPath(directory);
        byte[] path = Arrays.copyOf(prefix, prefix.length + name.length + 1);
        path[prefix.length - 1] = '/';
        System.arraycopy(name, 0, path, prefix.length, name.length);
        return path;
    }

    static byte[] untilZero(byte[] bytes, int offset, int limit) {
        int end = offset;
        while (end < limit && bytes[end] != 0) {
            end++;
        }
        return Arrays.copyOfRange(bytes, offset, end);
    }

    static long check(long result, String action, byte[] name) throws SystemCallException {
        if (result < 0) {
            throw new SystemCallException(Native.getLastError(), action, name);
        }
        return result;
    }

    static native long syscall(long number, long directory, byte[] name, long flags, long mask, byte[] statx);

    static native long syscall(long number, long directory, Pointer entries, long length);

    static native long syscall(long number, long first, long second, long third);

    static native int openat(int directory, byte[] name, int flags, int mode);

    static native int close(int descriptor);

    static native long read(int descriptor, byte[] buffer, long length);

    static native long pread(int descriptor, Pointer buffer, long length, long offset);

    static native long pwrite(int descriptor, Pointer buffer, long length, long offset);

    static native long lseek(int descriptor, long offset, int whence);

    static native int ftruncate(int descriptor, long length);

    static native int fallocate(int descriptor, int mode, long offset, long length);

    static native int fdatasync(int descriptor);

    static native int syncfs(int descriptor);

    static native int fstatfs(int descriptor, long[] statfs);

    static native long readlinkat(int directory, byte[] name, byte[] target, long length);

    static native int mkdirat(int directory, byte[] name, int mode);

    static native int mkfifoat(int directory, byte[] name, int mode);

    static native int symlinkat(byte[] target, int directory, byte[] name);

    static native int linkat(int fromDirectory, byte[] from, int directory, byte[] name, int flags);

    static native int renameat(int fromDirectory, byte[] from, int directory, byte[] name);

    static native int unlinkat(int directory, byte[] name, int flags);

    static native int chmod(byte[] path, int mode);

    static native int fchownat(int directory, byte[] name, int user, int group, int flags);

    static native int utimensat(int directory, byte[] name, long[] times, int flags);

    static native long listxattr(byte[] path, Pointer names, long length);

    static native long llistxattr(byte[] path, Pointer names, long length);

    static native long getxattr(byte[] path, byte[] name, byte[] value, long length);

    static native int setxattr(byte[] path, byte[] name, byte[] value, long length, int flags);

    static native int removexattr(byte[] path, byte[] name);

    static native int inotify_init1(int flags);

    static native int inotify_add_watch(int descriptor, byte[] path, int mask);

    static native int inotify_rm_watch(int descriptor, int watch);

    static native int socketpair(int family, int type, int protocol, int[] pair);

    static native int setsockopt(int socket, int level, int option, long[] value, int length);

    static native long sendmsg(int socket, Pointer message, int flags);

    static native long recvmsg(int socket, Pointer message, int flags);

    static native int clock_gettime(int clock, long[] time);

    static native int geteuid();

    static native int getegid();

    static native String strerror(int errno);
}
