package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileClock;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.SystemCallException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The part of a {@link Scan} that reads attributes. It skips an inode whose stamp vouches for those that it has read before. */
final class AttributeScan {

    /** A call that has set a ctime is taken to be complete so much later. Until then each examination reads again. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LiveTree tree;
    private final boolean isExclusive;
    private final long settledNanos = FileClock.nowNanos() - SETTLE_NANOS;
    private boolean hasUnlockedFile;

    AttributeScan(LiveTree tree, boolean isExclusive) {
        this.tree = tree;
        this.isExclusive = isExclusive;
    }

    /** Comes after the inode's stamp was updated. */
    void refresh(Descriptor parent, byte[] name, Inode inode) throws IOException {
        if (inode.hasTrustedAttributes || !tree.keepsAttributes() || inode.type() == Modes.LINK
                || !Modes.isStorable(inode.mode)) {
            return;
        }
        try {
            inode.hasTrustedAttributes = read(parent, name, inode) && FileClock.isSettled(inode.ctimeNanos, settledNanos);
        } catch (SystemCallException e) {
            boolean isLocked = e.isDenied() && Modes.denies(inode.mode, Modes.OWNER_READ);
            if (isLocked && isExclusive) {
                readUnlocked(parent, name, inode);
            } else if (!isLocked || inode.isFile()) {
                throw e;
            }
            // The scan postpones a locked directory to the next pause.
        }
    }

    /** Lets the tick of the ctimes end that it has caused itself. */
    void finish() {
        if (hasUnlockedFile) {
            FileClock.awaitTick();
            hasUnlockedFile = false;
        }
    }

    private void readUnlocked(Descriptor parent, byte[] name, Inode inode) throws IOException {
        hasUnlockedFile |= inode.isFile();
        try (Unlocked _ = Unlocked.ifNeeded(tree, parent, name, inode, Modes.OWNER_READ)) {
            inode.hasTrustedAttributes = read(parent, name, inode);
        }
    }

    /** Returns false if the name leads to another inode by now. That move has raised an event. */
    private boolean read(Descriptor parent, byte[] name, Inode inode) throws IOException {
        if (!DiskAttributes.mayExist(parent, name)) {
            tree.setAttributes(inode, ExtendedAttributes.NONE);
            return true;
        }
        try (Descriptor held = parent.openPath(name)) {
            if (!inode.is(held.stat())) {
                return false;
            }
            tree.setAttributes(inode, DiskAttributes.read(held, tree.owners));
        } catch (Limits.ExceededException e) {
            // The scan goes on, so that the volume is measured and its instance runs. Only a capture fails.
            tree.setMissingAttributes(inode, e.getMessage());
        }
        return true;
    }
}
