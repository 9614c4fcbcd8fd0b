package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** Permissions that the node gives itself for a moment, while nobody else runs. */
final class Unlocked implements AutoCloseable {

    private final Descriptor held;
    private final Inode inode;

    private Unlocked(Descriptor held, Inode inode) {
        this.held = held;
        this.inode = inode;
    }

    /** Null if the node has them already. */
    static Unlocked ifNeeded(LiveTree tree, Descriptor parent, byte[] name, Inode inode, int permissions) throws IOException {
        if (!Modes.denies(inode.mode, permissions)) {
            return null;
        }
        Descriptor held = parent.openPath(name);
        try {
            Stat stat = held.stat();
            if (stat.mode() != inode.mode) {
                throw new FileSystemException(Names.escape(name), null, "a file has changed during a pause");
            }
            tree.hasOwnEvents = true;
            held.setMode(inode.mode | permissions);
            return new Unlocked(held, inode);
        } catch (IOException e) {
            held.close();
            throw e;
        }
    }

    /** The new ctime does not count as a change, but it must be noted again. */
    @Override
    public void close() throws IOException {
        try (held) {
            held.setMode(inode.mode);
            inode.ctimeNanos = held.stat().ctimeNanos();
            inode.trust = Inode.Trust.NONE;
            // A pause outlasts the tick of a file's new ctime, but not that of a directory's.
            inode.hasTrustedAttributes &= inode.isFile();
        }
    }
}
