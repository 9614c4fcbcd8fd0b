package io.lazuli.shell.posix;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.util.List;

/** The functions of the C library that sessions need. The numbers are those of Linux and macOS on the usual processors. */
interface PosixLibrary extends Library {

    int O_RDWR = 2;
    int O_NOCTTY = Platform.isMac() ? 0x20000 : 0x100;
    int O_NONBLOCK = Platform.isMac() ? 4 : 0x800;
    int O_CLOEXEC = Platform.isMac() ? 0x1000000 : 0x80000;
    int EINTR = 4;
    int EAGAIN = Platform.isMac() ? 35 : 11;
    int POLLIN = 1;
    int POLLOUT = 4;
    long TIOCSWINSZ = Platform.isMac() ? 0x80087467L : 0x5414;
    long NS_GET_USERNS = 0xB701;

    /** The library needs a directory for temporary files whose programs may run. */
    static PosixLibrary load() throws IOException {
        if (!(Platform.isLinux() || Platform.isMac()) || !List.of("x86-64", "aarch64", "riscv64").contains(Platform.ARCH)) {
            throw new IOException("it needs Linux or macOS on x86-64, ARM64 or RISC-V");
        }
        System.getProperties().putIfAbsent("jna.tmpdir",
                System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir")));
        try {
            return Native.load(Platform.C_LIBRARY_NAME, PosixLibrary.class);
        } catch (LinkageError e) {
            throw new IOException("the C library cannot be loaded: " + e.getMessage(), e);
        }
    }

    /** Returns the result of a call unless it is an error. */
    default int check(int result, String failure) throws IOException {
        if (result < 0) {
            throw new IOException(failure + ": " + strerror(Native.getLastError()));
        }
        return result;
    }

    int open(String path, int flags);

    int grantpt(int master);

    int unlockpt(int master);

    /** For one thread of the JVM at a time. */
    String ptsname(int master);

    int tcgetattr(int descriptor, int[] termios);

    int tcsetattr(int descriptor, int when, int[] termios);

    int ioctl(int descriptor, long request, Object... arguments);

    /** On a little-endian processor a {@code struct pollfd} is a descriptor and its events. */
    int poll(int[] requests, long count, int timeoutMillis);

    long read(int descriptor, byte[] buffer, long count);

    long write(int descriptor, byte[] buffer, long count);

    int close(int descriptor);

    String strerror(int number);
}
