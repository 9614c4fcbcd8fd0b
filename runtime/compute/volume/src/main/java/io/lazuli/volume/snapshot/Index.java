package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Libc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that a tracked directory keeps between calls. Its loss only costs time. */
final class Index implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Index.class);
    private static final String STAMPS = "stamps";
    /** The stamps are saved when reading their files again would cost more than this for each entry of the tree. */
    private static final int SAVE_COST_BYTES = 1024;
    /** An entry takes about so many times as long if the broker has to open it. */
    private static final int BROKER_COST_FACTOR = 10;

    final Tuning tuning;
    final Path state;
    final LocalPacks local;
    final HeadPacks headPacks = new HeadPacks(System::nanoTime);
    LiveTree tree;
    /** Empty while the files may refer to packs that no snapshot has. */
    Optional<Binding> binding = Optional.empty();
    /** A snapshot on which no other must be built. */
    Optional<SnapshotRoot> damaged = Optional.empty();

    private final Path data;
    private final StampFile stamps;
    private boolean hasLoadedStamps;
    private long unsavedBytes;

    Index(Path data, Path state, VolumeOwners owners, String project, Tuning tuning) throws IOException {
        this.data = data;
        this.state = state;
        this.tuning = tuning;
        local = new LocalPacks(state.resolve("packs"));
        stamps = new StampFile(state.resolve(STAMPS));
        tree = new LiveTree(data, state, owners, project);
        distrustEvents();
    }

    boolean isCheapToWalk() {
        return tree.entries() * (tree.owners.usesBroker() ? BROKER_COST_FACTOR : 1) <= tuning.maxPauseWalkEntries();
    }

    void distrustEvents() {
        if (tuning.usesEvents()) {
            tree.startWatches();
        }
        tree.needsWalk = true;
    }

    /** Frees the heap that a tree has taken before it passed a limit. */
    void forgetTree() throws IOException {
        LiveTree empty = new LiveTree(data, state, tree.owners, tree.project);
        if (tree.keepsAttributes()) {
            empty.keepAttributes();
        }
        tree.close();
        tree = empty;
        binding = Optional.empty();
        hasLoadedStamps = false;
        distrustEvents();
    }

    /** For a directory whose disk may have lost writes. A stamp may have outlived its content. */
    static void forgetStamps(Path state) throws IOException {
        if (Files.deleteIfExists(state.resolve(STAMPS))) {
            DurableFiles.sync(state);
        }
    }

    /** It comes after a scan and before the first binding. */
    void loadStamps() throws IOException {
        if (!hasLoadedStamps) {
            stamps.load(tree);
            hasLoadedStamps = true;
        }
    }

    /** Ends a capture or a restore. @param readBytes what it has cost to learn the new stamps */
    void commit(Binding bound, long readBytes) throws IOException {
        if (tuning.syncs()) {
            sync(data);
        }
        commitUnsynced(bound, readBytes);
        if (unsavedBytes > (long) tree.entries() * SAVE_COST_BYTES) {
            unsavedBytes = 0;
            try {
                stamps.save(tree);
            } catch (IOException e) {
                LOG.warn("The index of {} cannot be saved, so its files are read again after a restart: {}", data, e.toString());
            }
        }
    }

    /** It saves no stamps, because they would vouch for contents that the disk may not have. */
    void commitUnsynced(Binding bound, long readBytes) throws IOException {
        binding = Optional.of(bound);
        local.retainTrees(bound.manifest().packs().values());
        unsavedBytes += readBytes;
    }

    static void sync(Path path) throws IOException {
        Libc.load();
        Path real = path.toRealPath();
        Path readable = Files.isReadable(real) ? real : real.getParent();
        try (Descriptor opened = Descriptor.PATHS.openToRead(Descriptor.nameOf(readable))) {
            opened.syncFileSystem();
        }
    }

    @Override
    public void close() {
        tree.close();
    }
}
