package io.lazuli.host.session;

import java.io.IOException;
import java.nio.file.Path;

/** What sessions need and the JDK lacks. Any thread; blocks. */
public interface SystemCalls {

    /** A file that this JVM keeps open. */
    interface OpenFile extends AutoCloseable {

        /** Where a child process can open it. */
        Path path();

        @Override
        void close();
    }

    /** A pseudo-terminal. The streams are those of its master, and the path is that of its slave. */
    interface Pty extends OpenFile, SessionStreams {

        /** The command has ended. The output ends after what it has written. */
        void finish();
    }

    Pty openPty(int columns, int rows) throws IOException;

    /** The user namespace that owns a namespace, such as {@code /proc/7/ns/mnt}. */
    OpenFile openOwnerOf(Path namespace) throws IOException;
}
