package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Writes the listings of a tree whose files have their block maps, moves chunks out of compacted packs, and counts. */
final class TreeWriter {

    /** @param listings the chunks of all directories, by their unplaced form */
    record Written(StoredEntry top, long entries, long lengthBytes, Map<Integer, Long> liveBytes, Map<Chunk, Chunk> listings,
            FileFootprints footprints, boolean hasOwners, boolean hasAttributes) {}

    private final PackWriter packs;
    private final AttributeSpool spool;
    private final Map<Chunk, Chunk> baseListings;
    private final FileFootprints baseFootprints;
    private final Set<Integer> compacted;
    private final Chunk.Source compactedBlocks;
    private final Map<Chunk, Chunk> listings = new HashMap<>();
    private final FileFootprints footprints = new FileFootprints();
    private final Map<Integer, Long> liveBytes = new HashMap<>();
    private final Map<Inode, Long> linkGroups = new HashMap<>();
    private long entries;
    private long lengthBytes;
    private boolean hasOwners;
    private long attributesBytes;

    /** @param packs null for a dry run */
    TreeWriter(PackWriter packs, AttributeSpool spool, Map<Chunk, Chunk> baseListings) {
        this(packs, spool, baseListings, new FileFootprints(), Set.of(), packs);
    }

    TreeWriter(PackWriter packs, AttributeSpool spool, Map<Chunk, Chunk> baseListings, FileFootprints baseFootprints,
            Set<Integer> compacted, Chunk.Source compactedBlocks) {
        this.packs = packs;
        this.spool = spool;
        this.baseListings = baseListings;
        this.baseFootprints = baseFootprints;
        this.compacted = compacted;
        this.compactedBlocks = compactedBlocks;
    }

    /** Whether the tree is what the base holds. */
    static boolean matches(Directory top, AttributeSpool spool, Manifest base, Map<Chunk, Chunk> baseListings)
            throws IOException {
        return top.mode == base.top().mode() && top.mtimeNanos == base.top().mtimeNanos() && top.owner.equals(base.top().owner())
                && top.attributes.matches(base.top().attributes()) && Objects.equals(base.top().content(),
                        new TreeWriter(null, spool, baseListings).write(top).top().content());
    }

    /** A source that notes the listings which are read through it, as those of a base. */
    static Chunk.Source noting(Chunk.Source source, Map<Chunk, Chunk> baseListings) {
        return chunk -> {
            baseListings.put(chunk.unplaced(), chunk);
            return source.read(chunk);
        };
    }

    Written write(Directory top) throws IOException {
        StoredEntry entry = write(Names.NONE, top, 0, 0);
        return new Written(entry, entries, lengthBytes, liveBytes, listings, footprints, hasOwners, attributesBytes > 0);
    }

    private StoredEntry write(byte[] name, Inode inode, long parentHash, int depth) throws IOException {
        Limits.checkDepth(depth);
        hasOwners = hasOwners || !inode.owner.equals(Owner.NODE);
        if (inode instanceof Directory directory) {
            Chunk listing = writeChildren(directory, Names.hash(parentHash, name), depth);
            return new StoredEntry(name, inode.mode, inode.owner, inode.mtimeNanos, 0, 0, listing, Names.NONE,
                    attributesOf(inode));
        }
        long linkGroup = inode.hasSeveralNames() ? linkGroups.getOrDefault(inode, 0L) : 0;
        if (linkGroup == 0) {
            if (inode.hasSeveralNames()) {
                // The hash of its first path is the same on every node, and no other file changes it.
                linkGroup = Names.hash(parentHash, name) >>> 1 | 1;
                linkGroups.put(inode, linkGroup);
            }
            lengthBytes += inode.lengthBytes;
            Limits.checkLength(lengthBytes);
            keepContent(inode);
        }
        return new StoredEntry(name, inode.mode, inode.owner, inode.mtimeNanos, linkGroup, inode.lengthBytes, inode.content,
                inode.target, attributesOf(inode));
    }

    private ExtendedAttributes attributesOf(Inode inode) throws IOException {
        ExtendedAttributes attributes = spool.get(inode.attributes);
        hasOwners = hasOwners || attributes.hasImageIds();
        attributesBytes += attributes.storedBytes();
        Limits.checkAllAttributes(attributesBytes);
        return attributes;
    }

    private Chunk writeChildren(Directory directory, long pathHash, int depth) throws IOException {
        Tasks.checkInterrupt();
        ListingWriter listing = new ListingWriter(this::writeListing);
        for (Map.Entry<byte[], Inode> child : directory.children.entrySet()) {
            if (child.getKey().length > Limits.MAX_NAME_BYTES) {
                throw new Limits.ExceededException("a name in a volume can have at most " + Limits.MAX_NAME_BYTES + " bytes");
            }
            if (Modes.isStorable(child.getValue().mode)) {
                entries++;
                listing.add(write(child.getKey(), child.getValue(), pathHash, depth + 1));
            }
        }
        return listing.finish();
    }

    private Chunk writeListing(Chunk unplaced, byte[] bytes, int offset) throws IOException {
        Chunk chunk = listings.get(unplaced);
        if (chunk == null) {
            chunk = baseListings.get(unplaced);
            if (chunk == null || compacted.contains(chunk.pack())) {
                chunk = packs == null ? unplaced : packs.trees().write(unplaced, bytes, offset);
            }
            listings.put(unplaced, count(chunk, liveBytes));
        }
        return chunk;
    }

    private void keepContent(Inode file) throws IOException {
        if (file.content == null || packs == null) {
            return;
        }
        Map<Integer, Long> footprint = baseFootprints.find(file.content, compacted).orElseGet(HashMap::new);
        if (footprint.isEmpty()) {
            file.content = keep(file.content, footprint);
        }
        footprints.add(file.content, file.lengthBytes, footprint);
        footprint.forEach((pack, bytes) -> liveBytes.merge(pack, bytes, Long::sum));
    }

    private Chunk keep(Chunk map, Map<Integer, Long> footprint) throws IOException {
        if (map == null) {
            return null;
        }
        boolean moves = compacted.contains(map.pack());
        if (map.level() == 0) {
            return count(moves ? packs.blocks().write(map, compactedBlocks.read(map), 0) : map, footprint);
        }
        Chunk[] children = BlockMaps.children(packs, map, map.level());
        for (int i = 0; i < children.length; i++) {
            Chunk kept = keep(children[i], footprint);
            moves |= !Objects.equals(kept, children[i]);
            children[i] = kept;
        }
        return count(moves ? BlockMaps.write(packs.trees(), children, map.level()) : map, footprint);
    }

    private static Chunk count(Chunk chunk, Map<Integer, Long> bytesByPack) {
        bytesByPack.merge(chunk.pack(), (long) chunk.lengthBytes(), Long::sum);
        return chunk;
    }
}
