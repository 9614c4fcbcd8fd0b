package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileClock;
import io.lazuli.volume.snapshot.linux.Libc;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Changes a directory into a snapshot: first the names, then the blocks by pack, and last the metadata. */
final class Restore {

    /** A file may take so much beyond its length, and a part of its length for the file system's own records. */
    private static final long MAX_SPARE_BYTES = 64 << 10;
    private static final int SPARE_PARTS = 100;

    /** @param kept the inode that was there and stays; null if it is new */
    private record LinkGroup(Cursor.Place first, Inode kept) {}

    /** @param attributes empty if the inode has the right ones */
    private record Metadata(Cursor.Place place, int mode, Owner owner, long mtimeNanos,
            Optional<AttributeSpool.Ref> attributes) {}

    private final Chunk.Source source;
    /** Has the block maps of the files that are there. */
    private final Optional<Chunk.Source> known;
    private final BlockFetcher fetcher;
    private final LiveTree tree;
    private final VolumeOwners owners;
    private final Cursor cursor;
    private final HeapShare heap;
    /** Has the attributes of {@link #metadata}. */
    private final AttributeSpool spool;
    private final boolean isRoot = Libc.isRoot();
    private final Map<Long, LinkGroup> linkGroups = new HashMap<>();
    private final Set<Inode> taken = new HashSet<>();
    /** Each directory comes after what it holds. */
    private final List<Metadata> metadata = new ArrayList<>();

    private Restore(Chunk.Source source, Optional<Chunk.Source> known, BlockFetcher fetcher, LiveTree tree, Cursor cursor,
            HeapShare heap, AttributeSpool spool) {
        this.source = source;
        this.known = known;
        this.fetcher = fetcher;
        this.tree = tree;
        this.owners = tree.owners;
        this.cursor = cursor;
        this.heap = heap;
        this.spool = spool;
    }

    static void run(Index index, PackStore store, SnapshotRoot root) throws IOException {
        Manifest manifest = Manifest.read(store, root);
        if (manifest.hasOwners()) {
            index.tree.owners.requireImageIds();
        }
        if (manifest.hasAttributes()) {
            index.tree.keepAttributes();
        }
        Set<String> present = index.binding.stream().flatMap(bound -> bound.manifest().packs().values().stream())
                .map(Pack::name).collect(Collectors.toSet());
        long missingBytes = manifest.packs().values().stream().filter(pack -> !present.contains(pack.name()))
                .mapToLong(Pack::liveBytes).sum();
        try (ProjectPermits.Permit _ =
                TransferLane.forRestore(index.tree.project, TransferLane.bytesOf(missingBytes, root.entries()))) {
            run(index, store, root, manifest);
        } catch (Limits.ExceededException | Limits.CrowdedException e) {
            index.forgetTree();
            throw e;
        }
    }

    private static void run(Index index, PackStore store, SnapshotRoot root, Manifest manifest) throws IOException {
        Optional<Chunk.Source> known = index.binding.map(bound -> new PageCache(bound.manifest().packs(), index.local));
        index.binding = Optional.empty();
        // Damage in a part that this snapshot does not need must not stop it. Each chunk is checked when it is read.
        index.local.fetchTrees(store, manifest);
        LiveTree tree = scanOrEmpty(index);
        try (Cursor cursor = new Cursor(tree.owners.paths()); HeapShare heap = new HeapShare(tree.project);
                AttributeSpool spool = new AttributeSpool(index.state)) {
            new Restore(new PageCache(manifest.packs(), index.local), known, new BlockFetcher(store, manifest), tree, cursor,
                    heap, spool).apply(manifest.top());
        }
        new Scan(tree, true).refresh();
        Binding binding = Binding.bind(tree, root, manifest, index.local);
        List<Inode> written = tree.unreadFiles();
        long nowNanos = FileClock.awaitTick();
        written.stream().filter(file -> file.isDone && FileClock.isSettled(file.ctimeNanos, nowNanos))
                .forEach(file -> file.trust = Inode.Trust.READ);
        tree.watches.discard();
        tree.hasOwnEvents = false;
        index.commit(binding, LiveTree.sumLengths(written) + (long) written.size() * BlockMaps.BLOCK_BYTES);
    }

    /** A restore is also the way out for a directory that has passed a limit of its own. */
    private static LiveTree scanOrEmpty(Index index) throws IOException {
        index.tree.compactSpool();
        index.tree.doubtAttributes(inode -> inode.attributes.isMissing());
        try {
            new Scan(index.tree, true).refresh();
        } catch (Limits.ExceededException e) {
            index.forgetTree();
            Eraser.empty(index.tree.owners.paths(), index.tree.path);
            new Scan(index.tree, true).refresh();
        }
        index.loadStamps();
        return index.tree;
    }

    private void apply(StoredEntry top) throws IOException {
        restoreDirectory(owners.paths(), new Cursor.Place(null, tree.path), top, tree.top, 0);
        fetcher.flush();
        for (Metadata each : metadata) {
            Tasks.checkInterrupt();
            Descriptor parent = cursor.parentOf(each.place);
            if (each.attributes.isPresent()) {
                try (Descriptor inode = parent.openPath(each.place.name())) {
                    DiskAttributes.write(inode, spool.get(each.attributes.get()), owners);
                }
            }
            // A change of the owner clears the setuid and setgid bits.
            owners.setOwner(parent, each.place.name(), each.owner);
            if (Modes.type(each.mode) != Modes.LINK) {
                parent.setMode(each.place.name(), each.mode);
            }
            parent.setMtime(each.place.name(), each.mtimeNanos);
        }
    }

    /** @param present null if the directory was just made */
    private void restoreDirectory(Descriptor parent, Cursor.Place place, StoredEntry stored, Directory present, int depth)
            throws IOException {
        if (present != null && Modes.denies(present.mode, Modes.OWNER_ALL)) {
            parent.setMode(place.name(), present.mode | Modes.OWNER_ALL);
        }
        try (Descriptor directory = parent.openDirectory(place.name())) {
            Deque<Map.Entry<byte[], Inode>> left = new ArrayDeque<>(present == null ? Set.of() : present.children.entrySet());
            Listing listing = Listing.of(source, stored, depth);
            for (StoredEntry entry = listing.next(); entry != null; entry = listing.next()) {
                while (!left.isEmpty() && Names.ORDER.compare(left.peek().getKey(), entry.name()) < 0) {
                    Eraser.erase(directory, left.poll().getKey());
                }
                boolean exists = !left.isEmpty() && Arrays.equals(left.peek().getKey(), entry.name());
                Inode child = exists ? left.poll().getValue() : null;
                restore(directory, new Cursor.Place(place, entry.name()), entry, child, present, depth + 1);
            }
            while (!left.isEmpty()) {
                Eraser.erase(directory, left.poll().getKey());
            }
            Stat stat = directory.stat();
            if (stat.mode() != stored.mode() || stat.mtimeNanos() != stored.mtimeNanos()
                    || !owners.ownerOf(stat).equals(stored.owner()) || !hasAttributesOf(stored, present)) {
                setMetadataLater(place, stored, present);
            }
        }
    }

    /** @param presentParent null if the parent was just made */
    private void restore(Descriptor parent, Cursor.Place place, StoredEntry entry, Inode present, Directory presentParent,
            int depth) throws IOException {
        LinkGroup group = linkGroups.get(entry.linkGroup());
        boolean keeps = present != null && (group == null ? canKeep(parent, entry, present) : present == group.kept);
        if (present == null) {
            heap.add(entry.name(), Inode.of(entry.mode(), 0, entry.target()));
        } else if (!keeps) {
            Eraser.erase(parent, entry.name());
        }
        if (group != null) {
            if (!keeps) {
                parent.createHardLink(entry.name(), cursor.parentOf(group.first), group.first.name());
            }
            return;
        }
        if (entry.linkGroup() != 0) {
            linkGroups.put(entry.linkGroup(), new LinkGroup(place, keeps ? present : null));
        }
        if (!keeps) {
            preventInheritance(parent, presentParent);
            create(parent, place, entry);
        }
        if (entry.type() == Modes.DIRECTORY) {
            restoreDirectory(parent, place, entry, keeps ? (Directory) present : null, depth);
        } else if (!keeps || !isRight(entry, present)) {
            if (keeps && present.isFile() && !present.isKnownToHold(entry)) {
                patch(parent, place, entry, present);
            }
            setMetadataLater(place, entry, keeps ? present : null);
        }
    }

    /** A new entry would inherit the default ACL of its directory. So the directory gets its attributes again at the end. */
    private void preventInheritance(Descriptor directory, Directory present) throws IOException {
        if (present != null && (present.attributes.isMissing() || tree.spool.get(present.attributes).hasDefaultAcl())) {
            present.hasTrustedAttributes = false;
            DiskAttributes.write(directory, ExtendedAttributes.NONE, owners);
            tree.setAttributes(present, ExtendedAttributes.NONE);
        }
    }

    /** An inode with another name is never changed, because that name may lie outside the volume. */
    private boolean canKeep(Descriptor parent, StoredEntry entry, Inode present) throws IOException {
        if (present.type() != entry.type() || !Arrays.equals(present.target, entry.target())) {
            return false;
        }
        if (present.isFile() && present.diskBytes - present.lengthBytes > MAX_SPARE_BYTES + present.lengthBytes / SPARE_PARTS) {
            // The snapshot does not have the space that fallocate has reserved, and a restore is a way to free it.
            return false;
        }
        if (present.attributes.isMissing() && !DiskAttributes.canReplace(parent, entry.name())) {
            return false;
        }
        return present instanceof Directory
                || ((isRight(entry, present) || parent.stat(entry.name()).filter(stat -> stat.links() == 1).isPresent())
                        && (!present.hasSeveralNames() || taken.add(present)));
    }

    private boolean isRight(StoredEntry entry, Inode present) {
        return present.mode == modeOf(entry) && present.mtimeNanos == entry.mtimeNanos() && present.owner.equals(entry.owner())
                && hasAttributesOf(entry, present) && (!present.isFile() || present.isKnownToHold(entry));
    }

    /** @param present null if the inode was just made */
    private static boolean hasAttributesOf(StoredEntry entry, Inode present) {
        return present == null ? entry.attributes().isEmpty() : present.attributes.matches(entry.attributes());
    }

    private void create(Descriptor parent, Cursor.Place place, StoredEntry entry) throws IOException {
        switch (entry.type()) {
            case Modes.DIRECTORY -> parent.createDirectory(entry.name());
            case Modes.LINK -> parent.createLink(entry.name(), entry.target());
            case Modes.PIPE -> parent.createPipe(entry.name());
            default -> {
                try (Descriptor file = parent.createFile(entry.name())) {
                    file.setLength(entry.lengthBytes());
                }
                BlockMaps.visit(source, entry.content(), 0, entry.lengthBytes(), fetchInto(place));
            }
        }
    }

    private void patch(Descriptor parent, Cursor.Place place, StoredEntry entry, Inode present) throws IOException {
        boolean isKnown = known.isPresent() && present.trust == Inode.Trust.READ;
        present.trust = Inode.Trust.NONE;
        parent.setMode(entry.name(), Modes.OWNER_READ | Modes.OWNER_WRITE);
        try (Descriptor file = parent.openToWrite(entry.name())) {
            file.setLength(entry.lengthBytes());
            FilePatch patch = new FilePatch(source, file, entry.lengthBytes(), fetchInto(place));
            if (isKnown) {
                patch.compareWith(entry.content(), known.get(), present.content);
            } else {
                patch.compareWith(entry.content());
            }
        }
    }

    private BlockMaps.Visitor fetchInto(Cursor.Place place) {
        BlockFetcher.Receiver file =
                (position, bytes, offset, length) -> cursor.file(place).write(position, bytes, offset, length);
        return (position, block) -> fetcher.want(block, file, position);
    }

    private void setMetadataLater(Cursor.Place place, StoredEntry entry, Inode present) throws IOException {
        Optional<AttributeSpool.Ref> attributes =
                hasAttributesOf(entry, present) ? Optional.empty() : Optional.of(spool.put(entry.attributes()));
        metadata.add(new Metadata(place, modeOf(entry), entry.owner(), entry.mtimeNanos(), attributes));
    }

    private int modeOf(StoredEntry entry) {
        boolean belongsToRoot = isRoot && (entry.owner().user() == 0 || entry.owner().group() == 0);
        return belongsToRoot && entry.type() == Modes.FILE ? entry.mode() & ~Modes.SET_IDS : entry.mode();
    }
}
