package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import io.lazuli.volume.snapshot.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Brings a tree up to date. It descends from the top to the suspects, by descriptors, so it never leaves the volume. */
final class Scan {

    interface FileVisitor {

        void visit(Descriptor parent, byte[] name, Inode file) throws IOException;
    }

    private static final FileVisitor NO_VISITOR = (parent, name, file) -> {};

    private final LiveTree tree;
    private final boolean isExclusive;
    private final AttributeScan attributes;

    /** @param isExclusive whether nobody else runs. Only then it changes modes to get in, and leaves nothing for later */
    Scan(LiveTree tree, boolean isExclusive) {
        this.tree = tree;
        this.isExclusive = isExclusive;
        this.attributes = new AttributeScan(tree, isExclusive);
    }

    /** Takes the events, and walks if they are not enough. */
    void refresh() throws IOException {
        tree.takeEvents();
        if (tree.needsWalk) {
            tree.suspectAll();
        }
        examineSuspects();
    }

    void examineSuspects() throws IOException {
        run(NO_VISITOR);
    }

    /** Visits the unread files, but for those that have moved meanwhile or cannot be reached. */
    void visitUnread(FileVisitor visitor) throws IOException {
        for (Inode file : tree.unreadFiles()) {
            file.isDone = false;
            file.suspect();
        }
        run(visitor);
    }

    private void run(FileVisitor visitor) throws IOException {
        try {
            if (isExclusive) {
                tree.postponed.forEach(Inode::suspect);
            } else if (tree.spool.mayHaveMuchGarbage()) {
                tree.compactSpool();
            }
            enterTop(visitor);
            if (tree.hasUnlinked() && !isExclusive) {
                // What was moved during the scan would otherwise be stored again.
                tree.takeEvents();
                enterTop(NO_VISITOR);
            }
            tree.forgetUnlinked();
            if (tree.top.hasSuspects()) {
                enterTop(NO_VISITOR);
                tree.forgetUnlinked();
            }
            attributes.finish();
            tree.checkHeap();
        } catch (IOException | RuntimeException e) {
            tree.needsWalk = true;
            throw e;
        }
    }

    private void enterTop(FileVisitor visitor) throws IOException {
        Stat stat = Descriptor.PATHS.stat(tree.path).filter(found -> found.type() == Modes.DIRECTORY)
                .orElseThrow(() -> new NoSuchFileException(Names.escape(tree.path), null, "the volume's directory is gone"));
        tree.top.device = stat.device();
        tree.top.number = stat.inode();
        tree.update(tree.top, stat);
        attributes.refresh(tree.owners.paths(), tree.path, tree.top);
        enter(tree.owners.paths(), tree.path, tree.top, 0, visitor);
    }

    private void enter(Descriptor parent, byte[] name, Directory directory, int depth, FileVisitor visitor) throws IOException {
        Set<byte[]> suspects = directory.takeSuspects();
        tree.postponed.remove(directory);
        if (!isExclusive && Modes.denies(directory.mode, Modes.OWNER_LIST)) {
            postpone(directory, !suspects.isEmpty());
            return;
        }
        try (Unlocked _ = Unlocked.ifNeeded(tree, parent, name, directory, Modes.OWNER_LIST);
                Descriptor opened = parent.openDirectory(name)) {
            if (!directory.is(opened.stat())) {
                postpone(directory, true);
                return;
            }
            tree.watches.add(directory, opened);
            if (directory.needsListing && !isExclusive) {
                // A change before the watch began has raised no event.
                tree.update(directory, opened.stat());
            }
            for (byte[] child : directory.needsListing ? List.copyOf(directory.children.keySet()) : suspects) {
                examine(directory, opened, child, depth + 1, visitor);
            }
            if (directory.needsListing) {
                examineNew(directory, opened, depth + 1, visitor);
                directory.needsListing = tree.postponed.contains(directory);
            }
        } catch (SystemCallException e) {
            requireRace(e);
            postpone(directory, true);
        }
    }

    private void examineNew(Directory directory, Descriptor opened, int depth, FileVisitor visitor) throws IOException {
        for (List<byte[]> names = opened.nextNames(); !names.isEmpty(); names = opened.nextNames()) {
            for (byte[] name : names) {
                if (!directory.children.containsKey(name)) {
                    examine(directory, opened, name, depth, visitor);
                }
            }
        }
    }

    private void examine(Directory parent, Descriptor opened, byte[] name, int depth, FileVisitor visitor) throws IOException {
        Tasks.checkInterrupt();
        Optional<Stat> stat = opened.stat(name);
        if (stat.isEmpty()) {
            tree.unlink(parent, name);
            return;
        }
        Limits.checkDepth(depth);
        try {
            byte[] target = stat.get().type() == Modes.LINK ? opened.readLink(name) : Names.NONE;
            Inode inode = tree.link(parent, name, stat.get(), target);
            if (inode == null) {
                postpone(parent, true);
                return;
            }
            attributes.refresh(opened, name, inode);
            if (inode instanceof Directory directory) {
                enter(opened, name, directory, depth, visitor);
            } else if (inode.isUnread() && !inode.isDone) {
                visitor.visit(opened, name, inode);
            }
        } catch (SystemCallException e) {
            requireRace(e);
            parent.addSuspect(name);
            parent.suspect();
            tree.hasChanged = true;
        }
    }

    private void requireRace(SystemCallException failure) throws SystemCallException {
        if (isExclusive || !(failure.isGone() || failure.isDenied())) {
            throw failure;
        }
    }

    private void postpone(Directory directory, boolean mayHaveChanged) throws IOException {
        if (isExclusive) {
            throw new IOException("a directory of the volume has moved during a pause");
        }
        directory.needsListing |= mayHaveChanged;
        tree.hasChanged |= mayHaveChanged;
        tree.postponed.add(directory);
    }
}
