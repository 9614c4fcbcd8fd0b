package io.lazuli.network.router;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;

/** The system calls that the JDK lacks. The names are those of the C library, and the numbers those of x86-64 and ARM64. */
public interface Libc extends Library {

    int AF_INET = 2;
    int AF_INET6 = 10;
    int SOCK_STREAM = 1;
    int SOCK_DGRAM = 2;
    int O_NONBLOCK = 0x800;
    int O_CLOEXEC = 0x80000;
    int CLONE_NEWNET = 0x40000000;
    long PIDFD_OPEN = 434;
    long PIDFD_GETFD = 438;

    /** The library needs a directory for temporary files whose programs may run. */
    static Libc load() throws IOException {
        System.getProperties().putIfAbsent("jna.tmpdir",
                System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir")));
        try {
            return Native.load(Platform.C_LIBRARY_NAME, Libc.class);
        } catch (LinkageError e) {
            throw new IOException("the C library cannot be loaded: " + e.getMessage(), e);
        }
    }

    int unshare(int flags) throws LastErrorException;

    int setns(int descriptor, int type) throws LastErrorException;

    int open(String path, int flags) throws LastErrorException;

    int socket(int family, int type, int protocol) throws LastErrorException;

    int dup3(int from, int to, int flags) throws LastErrorException;

    int syscall(long number, Object... arguments) throws LastErrorException;

    int close(int descriptor);

    int geteuid();

    int getegid();
}
