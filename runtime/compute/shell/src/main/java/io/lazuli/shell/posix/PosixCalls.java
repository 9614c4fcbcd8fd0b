package io.lazuli.shell.posix;

import io.lazuli.host.session.SystemCalls;
import java.io.IOException;
import java.nio.file.Path;

/** Makes the system calls with JNA, which it loads at the first call. */
public final class PosixCalls implements SystemCalls {

    private PosixLibrary loaded;

    private synchronized PosixLibrary library() throws IOException {
        if (loaded == null) {
            loaded = PosixLibrary.load();
        }
        return loaded;
    }

    @Override
    public Pty openPty(int columns, int rows) throws IOException {
        return PosixPty.open(library(), columns, rows);
    }

    @Override
    public OpenFile openOwnerOf(Path namespace) throws IOException {
        PosixLibrary libc = library();
        String failure = "its namespaces cannot be opened";
        int owned = libc.check(libc.open(namespace.toString(), PosixLibrary.O_CLOEXEC), failure);
        try {
            return new Descriptor(libc, libc.check(libc.ioctl(owned, PosixLibrary.NS_GET_USERNS), failure));
        } finally {
            libc.close(owned);
        }
    }

    private record Descriptor(PosixLibrary libc, int number) implements OpenFile {

        @Override
        public Path path() {
            return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + number);
        }

        @Override
        public void close() {
            libc.close(number);
        }
    }
}
