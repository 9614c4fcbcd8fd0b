package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Fills and stores the packs of one new snapshot. It reads the tree chunks of that snapshot and of its base. */
final class PackWriter implements Chunk.Source, AutoCloseable {

    private static final int MAX_UPLOADS = 3;
    /** The blocks in a tree pack take at most one part in so many of a full pack. */
    private static final int SHARED_PACK_DIVISOR = 8;

    record Stored(SnapshotRoot root, Manifest manifest) {}

    private final PackStore store;
    private final Optional<LocalPacks> local;
    private final Tuning tuning;
    private final Optional<HeadPacks> head;
    private final Map<Integer, Pack> packs;
    private final PageCache pages;
    private final Tasks<Pack> uploads = new Tasks<>();
    private final Deque<Pack> spool = new ArrayDeque<>();
    private final OpenPack blocks;
    private final OpenPack trees;
    private int lastNumber;
    private boolean isSpooling;
    private long writtenBytes;

    /** @param local has the tree packs of the base. Without it nothing can be spooled */
    PackWriter(PackStore store, Optional<Manifest> base, Optional<LocalPacks> local, Tuning tuning) {
        this(store, base, local, tuning, Optional.empty());
    }

    /** @param head present if the next snapshot may replace this one within moments */
    PackWriter(PackStore store, Optional<Manifest> base, Optional<LocalPacks> local, Tuning tuning, Optional<HeadPacks> head) {
        this.head = head;
        this.store = store;
        this.local = local;
        this.tuning = tuning;
        packs = new HashMap<>(base.map(Manifest::packs).orElse(Map.of()));
        pages = new PageCache(packs, local.isPresent() ? local.get() : this::readStored);
        lastNumber = packs.keySet().stream().max(Comparator.naturalOrder()).orElse(0);
        blocks = new OpenPack(false);
        trees = new OpenPack(true);
    }

    /** The first blocks of a head lie in its tree pack, so that a small one needs a single put. */
    Chunk.Sink blocks() {
        return head.isEmpty() ? blocks : (unplaced, from, offset) ->
                (writtenBytes < tuning.packBytes() / SHARED_PACK_DIVISOR ? trees : blocks).write(unplaced, from, offset);
    }

    Chunk.Sink trees() {
        return trees;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public byte[] read(Chunk chunk) throws IOException {
        return chunk.pack() == trees.number ? Arrays.copyOfRange(trees.bytes.array(), chunk.offset(), chunk.end())
                : pages.read(chunk);
    }

    /** From its return until {@link #uploadSpool}, the store is not called. */
    void startSpooling() throws IOException {
        awaitUploads(0);
        isSpooling = true;
    }

    boolean isSpoolFull() {
        return (long) spool.size() * tuning.packBytes() >= tuning.maxSpoolBytes();
    }

    void uploadSpool() throws IOException {
        isSpooling = false;
        for (Pack pack = spool.poll(); pack != null; pack = spool.poll()) {
            upload(pack, local.orElseThrow().read(pack, 0, pack.lengthBytes()));
            if (!pack.isTree()) {
                local.orElseThrow().delete(pack);
            }
        }
    }

    Stored finish(TreeWriter.Written tree, long creditBytes) throws IOException {
        blocks.seal();
        awaitUploads(0);
        Pack last = trees.register();
        Map<Integer, Pack> needed = new TreeMap<>(Map.of(last.number(), last));
        for (Map.Entry<Integer, Long> live : tree.liveBytes().entrySet()) {
            Decoder.require(packs.containsKey(live.getKey()), "a chunk lies outside its packs");
            needed.put(live.getKey(), packs.get(live.getKey()).withLiveBytes(live.getValue()));
        }
        byte[] manifest = new Manifest(tree.top(), needed, creditBytes, tree.hasOwners(), tree.hasAttributes()).encode();
        trees.bytes.raw(manifest, 0, manifest.length);
        String name = put(trees.bytes.array(), trees.bytes.size());
        String reference = Manifest.reference(name, Chunk.of(0, manifest, 0, manifest.length).at(0, last.lengthBytes()),
                tree.hasAttributes());
        return new Stored(new SnapshotRoot(reference, tree.entries(), tree.lengthBytes()), Manifest.decode(manifest, name));
    }

    private byte[] readStored(Pack pack, int offset, int lengthBytes) throws IOException {
        awaitUploads(0);
        return store.read(packs.get(pack.number()).name(), offset, lengthBytes);
    }

    private void upload(Pack pack, byte[] bytes) throws IOException {
        awaitUploads(MAX_UPLOADS - 1);
        uploads.start(() -> pack.named(put(bytes, pack.lengthBytes())));
    }

    /** Any thread. */
    private String put(byte[] bytes, int lengthBytes) throws IOException {
        return head.isPresent() && HeadPacks.isShortLived(lengthBytes) ? store.putShortLived(bytes, lengthBytes)
                : store.put(bytes, lengthBytes);
    }

    private void awaitUploads(int maxLeft) throws IOException {
        while (uploads.size() > maxLeft) {
            Pack stored = uploads.takeOldest();
            packs.put(stored.number(), stored);
        }
    }

    @Override
    public void close() {
        uploads.close();
    }

    private final class OpenPack implements Chunk.Sink {

        private final boolean isTree;
        private int number = ++lastNumber;
        private Encoder bytes = new Encoder();

        OpenPack(boolean isTree) {
            this.isTree = isTree;
        }

        @Override
        public Chunk write(Chunk unplaced, byte[] from, int offset) throws IOException {
            if (bytes.size() + unplaced.lengthBytes() > packBytes()) {
                seal();
                bytes.reserve(packBytes());
            }
            Chunk placed = unplaced.at(number, bytes.size());
            bytes.raw(from, offset, placed.lengthBytes());
            writtenBytes += placed.lengthBytes();
            return placed;
        }

        private int packBytes() {
            return head.isEmpty() ? tuning.packBytes() : head.get().packBytes(tuning.packBytes());
        }

        Pack register() throws IOException {
            head.ifPresent(sizes -> sizes.count(bytes.size()));
            Pack pack = new Pack(number, "", isTree, bytes.size(), 0, isTree ? Pack.hashOf(bytes.array(), bytes.size()) : 0);
            packs.put(number, pack);
            if (isSpooling || (isTree && local.isPresent())) {
                local.orElseThrow().write(pack, bytes.array());
            }
            return pack;
        }

        void seal() throws IOException {
            if (bytes.size() == 0) {
                return;
            }
            if (isSpooling) {
                spool.add(register());
                bytes.clear();
            } else {
                upload(register(), bytes.array());
                bytes = new Encoder();
            }
            number = ++lastNumber;
        }
    }
}
