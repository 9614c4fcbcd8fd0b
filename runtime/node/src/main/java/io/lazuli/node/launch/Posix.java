package io.lazuli.node.launch;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.ids.UserNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The system calls that the JDK lacks. */
final class Posix {

    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;
    private static final int STANDARD_ERROR = 2;
    private static final int SIG_SETMASK_OF_LINUX = 2;
    private static final int SIG_SETMASK_OF_BSD = 3;
    private static final int SIGNAL_SET_BYTES = 128;

    /** The names are those of the C library. */
    public interface Libc extends Library {

        int execv(String path, String[] arguments);

        int fcntl(int descriptor, int command, Object... arguments);

        int geteuid();

        int setenv(String name, String value, int overwrite);

        int sigprocmask(int how, byte[] set, Pointer previous);

        int waitpid(int pid, Pointer status, int options);
    }

    private final Libc libc;

    /** Loads the library, which needs a directory for temporary files whose programs may run. */
    Posix() throws IOException {
        System.getProperties().putIfAbsent("jna.tmpdir",
                System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir")));
        try {
            libc = Native.load(Platform.C_LIBRARY_NAME, Libc.class);
        } catch (LinkageError e) {
            throw new IOException("the C library cannot be loaded: " + e.getMessage(), e);
        }
    }

    int userId() {
        return libc.geteuid();
    }

    /**
     * Replaces this program, and never returns. The process keeps its id, its children, its standard streams and the
     * launcher's user namespace, which it could not make again without new privileges.
     */
    void exec(List<String> command, Map<String, String> variables) throws IOException {
        variables.forEach((name, value) -> libc.setenv(name, value, 1));
        boolean keepsIds = UserNamespace.isInherited();
        for (Path open : DurableFiles.list(Path.of(Platform.isLinux() ? "/proc/self/fd" : "/dev/fd"))) {
            int descriptor = Integer.parseInt(open.getFileName().toString());
            if (descriptor > STANDARD_ERROR && !(keepsIds && descriptor == UserNamespace.INHERITED_DESCRIPTOR)) {
                libc.fcntl(descriptor, F_SETFD, FD_CLOEXEC);
            }
        }
        // The JVM blocks signals in its threads, and the next program would inherit that.
        libc.sigprocmask(Platform.isLinux() ? SIG_SETMASK_OF_LINUX : SIG_SETMASK_OF_BSD, new byte[SIGNAL_SET_BYTES], null);
        libc.execv(command.getFirst(), command.toArray(String[]::new));
        throw new IOException("cannot run " + command.getFirst() + ": error " + Native.getLastError());
    }

    /** Waits for the end of a child that an earlier program of this process has started. The JVM would leave it a zombie. */
    void reap(ProcessHandle child) {
        libc.waitpid((int) child.pid(), null, 0);
    }
}
