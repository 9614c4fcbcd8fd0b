package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The snapshot whose packs hold the contents that a tree's files refer to.
 *
 * @param listings the chunks of its directories, by their unplaced form
 * @param footprints empty unless the snapshot is a head
 */
record Binding(SnapshotRoot root, Manifest manifest, Map<Chunk, Chunk> listings, FileFootprints footprints) {

    /** Gives each file the content that the snapshot has at its path. A file stays trusted only if that is what it had. */
    static Binding bind(LiveTree tree, SnapshotRoot root, Manifest manifest, LocalPacks local) throws IOException {
        List<Inode> files = tree.inodes.select(Inode::isFile);
        files.forEach(file -> file.isDone = false);
        Map<Chunk, Chunk> listings = new HashMap<>();
        bind(TreeWriter.noting(new PageCache(manifest.packs(), local), listings), manifest.top(), tree.top, 0);
        files.stream().filter(file -> !file.isDone).forEach(Binding::forgetContent);
        return new Binding(root, manifest, listings, new FileFootprints());
    }

    static void bindToNothing(LiveTree tree) {
        tree.inodes.select(Inode::isFile).forEach(Binding::forgetContent);
    }

    private static void bind(Chunk.Source source, StoredEntry stored, Directory directory, int depth) throws IOException {
        Listing listing = Listing.of(source, stored, depth);
        for (StoredEntry entry = listing.next(); entry != null; entry = listing.next()) {
            Inode inode = directory.children.get(entry.name());
            if (inode instanceof Directory child && entry.type() == Modes.DIRECTORY) {
                bind(source, entry, child, depth + 1);
            } else if (inode != null && inode.isFile() && entry.type() == Modes.FILE && !inode.isDone) {
                if (!inode.isKnownToHold(entry)) {
                    inode.doubtContent();
                }
                inode.content = entry.content();
                inode.isDone = true;
            }
        }
    }

    private static void forgetContent(Inode file) {
        file.content = null;
        file.doubtContent();
    }
}
