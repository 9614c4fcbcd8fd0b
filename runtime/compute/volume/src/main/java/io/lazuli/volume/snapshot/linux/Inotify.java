package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Native;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The kernel's queue of changes in watched directories. Each volume has its own, so that a busy one overflows no other. */
public final class Inotify implements AutoCloseable {

    public interface Listener {

        /** @param name empty for the directory itself */
        void onEvent(int watch, byte[] name, boolean isClose);
    }

    /** Half of what a user has by default. The programs need some too. */
    public static final int MAX_INSTANCES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(Inotify.class);
    private static final Path MAX_WATCHES = Path.of("/proc/sys/fs/inotify/max_user_watches");
    private static final Semaphore INSTANCES = new Semaphore(MAX_INSTANCES);
    private static final int MAX_READS = 256;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int HEADER_BYTES = 16;
    private static final int MAX_EVENT_BYTES = HEADER_BYTES + 1024;
    private static final int IN_CLOSE_WRITE = 0x8;
    private static final int IN_Q_OVERFLOW = 0x4000;
    /** MODIFY, ATTRIB, CLOSE_WRITE, MOVED_FROM, MOVED_TO, CREATE and DELETE. */
    private static final int CHANGES = 0x3ce;

    private final int descriptor;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private Inotify(int descriptor) {
        this.descriptor = descriptor;
    }

    /** The kernel's limit for all processes of the node's user. */
    public static long maxWatches() {
        try {
            return Long.parseLong(Files.readAllLines(MAX_WATCHES).getFirst());
        } catch (IOException e) {
            LOG.debug("The watches of volumes are not shared by project, because their limit is unknown: {}", e.toString());
            return Long.MAX_VALUE;
        }
    }

    /** Empty if no instance is left. */
    public static Optional<Inotify> open() {
        if (!INSTANCES.tryAcquire()) {
            return Optional.empty();
        }
        int descriptor = Libc.inotify_init1(Libc.O_NONBLOCK | Libc.O_CLOEXEC);
        if (descriptor < 0) {
            INSTANCES.release();
            return Optional.empty();
        }
        return Optional.of(new Inotify(descriptor));
    }

    /** Returns a positive number, which stays the same while the directory is watched. */
    public int watch(Descriptor directory) throws IOException {
        return directory.watch(descriptor, CHANGES);
    }

    /** The watch of a deleted directory has ended already, which is no error. */
    public void unwatch(int watch) {
        Libc.inotify_rm_watch(descriptor, watch);
    }

    /** Takes the waiting events. Returns false if some are lost or left. */
    public boolean drain(Listener listener) {
        boolean isWhole = true;
        ByteBuffer fields = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN);
        for (int reads = 0; reads < MAX_READS; reads++) {
            long length = Libc.read(descriptor, buffer, buffer.length);
            if (length < 0) {
                return isWhole && Native.getLastError() == Libc.EAGAIN;
            }
            for (int at = 0; at < length; ) {
                int mask = fields.getInt(at + 4);
                int end = at + HEADER_BYTES + fields.getInt(at + 12);
                isWhole &= (mask & IN_Q_OVERFLOW) == 0;
                listener.onEvent(fields.getInt(at), Libc.untilZero(buffer, at + HEADER_BYTES, end), (mask & IN_CLOSE_WRITE) != 0);
                at = end;
            }
            if (length < buffer.length - MAX_EVENT_BYTES) {
                return isWhole;
            }
        }
        return false;
    }

    @Override
    public void close() {
        Libc.close(descriptor);
        INSTANCES.release();
    }
}
