package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.volume.snapshot.linux.FileClock;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.OpenFiles;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One directory's part in a capture. */
final class DirectoryCapture implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryCapture.class);
    /** Opening a file costs about as much as reading this. */
    private static final int FILE_COST_BYTES = 16 << 10;

    final boolean isHead;

    private final Index index;
    private final LiveTree tree;
    private final PackStore store;
    private final Optional<SnapshotRoot> baseRoot;
    private final Set<Integer> fetched = new HashSet<>();
    private Optional<Binding> base = Optional.empty();
    private PackWriter packs;
    private FileReader reader;
    private long unreadBytes;
    private long maxUnreadBytes;

    DirectoryCapture(Index index, PackStore store, Optional<SnapshotRoot> baseRoot, boolean isHead) {
        this.isHead = isHead;
        this.index = index;
        this.tree = index.tree;
        this.store = store;
        this.baseRoot = baseRoot.equals(index.damaged) ? Optional.empty() : baseRoot;
        // What a failed pause has left is mixed with real events by now.
        tree.hasOwnEvents = false;
    }

    /** Returns whether directories that only a pause can enter must be seen before {@link #bind}. */
    boolean scan(boolean walks) throws IOException {
        tree.needsWalk |= walks;
        tree.doubtLateWrites(FileClock.nowNanos());
        new Scan(tree, false).refresh();
        tree.compactSpool();
        if (tree.doubtAttributes(inode -> inode.attributes.isMissing())) {
            // The spool may have room for them by now.
            new Scan(tree, false).examineSuspects();
        }
        return index.binding.isEmpty() && baseRoot.isPresent() && !tree.postponed.isEmpty();
    }

    /** About how much the capture will read. It comes between the scan and {@link #bind}. */
    long estimateBytes() throws IOException {
        index.loadStamps();
        long contentBytes = baseRoot.isEmpty() ? tree.usage().lengthBytes() : LiveTree.sumLengths(tree.unreadFiles());
        return TransferLane.bytesOf(contentBytes, tree.entries());
    }

    void bind() throws IOException {
        Optional<Binding> known = index.binding.filter(binding -> baseRoot.equals(Optional.of(binding.root())));
        index.binding = Optional.empty();
        try {
            if (baseRoot.isPresent()) {
                Manifest manifest = known.isPresent() ? known.get().manifest() : Manifest.read(store, baseRoot.get());
                if (manifest.hasAttributes()) {
                    // The cloud has reached their format level, even if this node has not heard of it yet.
                    tree.keepAttributes();
                }
                // Each chunk is checked when it is read, and after a failure nothing is known.
                Decoder.require((isHead && known.isPresent()) || index.local.fetchTrees(store, manifest), "a checksum is wrong");
                base = known.isPresent() ? known : Optional.of(Binding.bind(tree, baseRoot.get(), manifest, index.local));
            }
        } catch (SnapshotDamagedException e) {
            LOG.warn("All of {} is stored again, because its last snapshot is of no use: {}", Names.escape(tree.path),
                    e.getMessage());
        }
        if (base.isEmpty()) {
            Binding.bindToNothing(tree);
        }
        Optional<HeadPacks> head = Optional.of(index.headPacks).filter(any -> isHead);
        head.ifPresent(sizes -> sizes.begin(tree.usage().lengthBytes()));
        packs = new PackWriter(store, base.map(Binding::manifest), Optional.of(index.local), index.tuning, head);
    }

    /** Does what would make the pause longer. */
    void prepareForPause() throws IOException {
        packs.startSpooling();
        if (tree.watches.isActive()) {
            new Scan(tree, false).refresh();
        }
    }

    void scanPaused() throws IOException {
        tree.needsWalk |= index.isCheapToWalk();
        new Scan(tree, true).refresh();
    }

    /** Notes the stamps of the changed files. */
    void note(VolumeWriter.Pause pause, OpenFiles open) throws IOException {
        tree.suspect(open);
        tree.heldInPause = open.held();
        scanPaused();
        tree.checkAttributes();
        List<Inode> unread = tree.unreadFiles();
        long beforeNanos = FileClock.nowNanos();
        long nowNanos = unread.stream().allMatch(file -> FileClock.isSettled(file.ctimeNanos, beforeNanos)) ? beforeNanos
                : FileClock.awaitTick();
        if (pause.hasHeld()) {
            unread.stream().filter(file -> FileClock.isSettled(file.ctimeNanos, nowNanos))
                    .forEach(file -> file.trust = Inode.Trust.NOTED);
        }
        tree.expectLateWrites(unread, open, nowNanos);
        unreadBytes = LiveTree.sumLengths(unread) + (long) unread.size() * FILE_COST_BYTES;
        maxUnreadBytes = Math.max(maxUnreadBytes, unreadBytes);
        reader = new FileReader(tree, file -> tree.mayBeMapped(file, open),
                new BlockMapWriter(packs, packs.blocks(), packs.trees()), packs::isSpoolFull);
    }

    boolean hasLittleToRead() {
        return unreadBytes <= index.tuning.maxPauseReadBytes();
    }

    /** Returns whether it has read all. */
    boolean readPaused(VolumeWriter.Pause pause) throws IOException {
        return reader.readPaused(pause);
    }

    void endPause(VolumeWriter.Pause pause) {
        if (tree.hasOwnEvents) {
            tree.hasOwnEvents = false;
            tree.watches.discard();
            if (!pause.hasHeld()) {
                tree.needsWalk = true;
                // The ctime of the node's own chmod may hide a change by a program.
                tree.doubtAttributes(inode -> Modes.denies(inode.mode, Modes.OWNER_READ));
            }
        }
    }

    void readAhead() throws IOException {
        packs.uploadSpool();
        if (!hasLittleToRead()) {
            reader.readAhead();
        }
    }

    /** Stores the tree as the last pause has left it. */
    SnapshotRoot store() throws IOException {
        boolean isUnchanged = base.isPresent() && packs.writtenBytes() == 0
                && TreeWriter.matches(tree.top, tree.spool, base.get().manifest(), base.get().listings());
        try {
            Binding stored = isUnchanged ? base.get() : write();
            tree.doubtLateWrites(FileClock.nowNanos());
            if (isHead) {
                index.commitUnsynced(stored, maxUnreadBytes);
            } else {
                index.commit(stored, maxUnreadBytes);
            }
            return stored.root();
        } catch (SnapshotDamagedException e) {
            index.damaged = baseRoot;
            throw e;
        }
    }

    private Binding write() throws IOException {
        packs.uploadSpool();
        Compaction compaction = base.isEmpty() ? Compaction.NONE
                : isHead ? Compaction.planForHead(base.get().manifest(), packs.writtenBytes(), index.tuning.packBytes())
                : Compaction.plan(base.get().manifest(), packs.writtenBytes(), index.tuning.packBytes());
        TreeWriter.Written written = new TreeWriter(packs, tree.spool, base.map(Binding::listings).orElse(Map.of()),
                base.map(Binding::footprints).orElseGet(FileFootprints::new), compaction.packs(),
                new PageCache(basePacks(), this::readCompacted)).write(tree.top);
        PackWriter.Stored stored = packs.finish(written, compaction.creditBytes());
        return new Binding(stored.root(), stored.manifest(), written.listings(),
                isHead ? written.footprints() : new FileFootprints());
    }

    /** The files may have changed since the instant, so the blocks come from the store. */
    private byte[] readCompacted(Pack pack, int offset, int lengthBytes) throws IOException {
        if (!pack.isTree() && fetched.add(pack.number())) {
            index.local.write(pack, store.read(pack.name(), 0, pack.lengthBytes()));
        }
        return index.local.read(pack, offset, lengthBytes);
    }

    private Map<Integer, Pack> basePacks() {
        return base.map(bound -> bound.manifest().packs()).orElse(Map.of());
    }

    @Override
    public void close() {
        if (packs == null) {
            return;
        }
        packs.close();
        try {
            if (index.binding.isEmpty()) {
                index.local.retainTrees(basePacks().values());
            }
        } catch (IOException e) {
            LOG.warn("The spool of {} stays until the next snapshot: {}", Names.escape(tree.path), e.toString());
        }
    }
}
