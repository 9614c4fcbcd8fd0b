package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.host.disk.DiskUsage;
import io.lazuli.host.disk.DiskWalk;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileClock;
import io.lazuli.volume.snapshot.linux.Libc;
import io.lazuli.volume.snapshot.linux.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A volume's directory with the index of what its last snapshot holds. One thread at a time may use it. All methods block, and an
 * interrupt ends them soon. They follow no link and wait for no pipe, whatever a program does meanwhile. After any failure or
 * crash the next call is right again.
 */
public final class TrackedDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TrackedDirectory.class);
    /** The time between two walks that only measure. It keeps them near 1 % of a core. */
    private static final long WALK_INTERVAL_NANOS_PER_ENTRY = 400_000;

    /**
     * @param base the snapshot whose packs may be used again; empty to store everything. The index may be of another one
     * @param isHead whether the next snapshot may replace this one within moments. The directory is then not synced
     */
    public record Source(TrackedDirectory directory, PackStore packs, Optional<SnapshotRoot> base, boolean isHead) {

        public Source(TrackedDirectory directory, PackStore packs, Optional<SnapshotRoot> base) {
            this(directory, packs, base, false);
        }
    }

    /** @param passedLimit the limit of its own that keeps the volume from being stored; empty if it passes none */
    public record Measurement(DiskUsage usage, String passedLimit) {}

    private final Path data;
    private final Index index;
    private long nextWalkAtNanos = System.nanoTime();
    private Optional<IOException> passedLimit = Optional.empty();
    /** The result of a walk without a tree. It is as old as {@link #passedLimit}. */
    private Optional<DiskUsage> walked = Optional.empty();

    private TrackedDirectory(Path data, Index index) {
        this.data = data;
        this.index = index;
    }

    /**
     * Opens a directory without reading it.
     *
     * @param state has the index and the spool. Both directories exist
     * @param project whose shares of the node's heap, watches and transfers it uses
     */
    public static TrackedDirectory open(Path data, Path state, VolumeOwners owners, String project) throws IOException {
        return open(data, state, owners, project, Tuning.DEFAULT);
    }

    static TrackedDirectory open(Path data, Path state, VolumeOwners owners, String project, Tuning tuning)
            throws IOException {
        Libc.load();
        owners.check();
        return new TrackedDirectory(data.toAbsolutePath(), new Index(data.toAbsolutePath(), state, owners, project, tuning));
    }

    /** For a directory that is not open, and whose disk may have lost writes. All its files are then read again. */
    public static void distrustContents(Path state) throws IOException {
        Index.forgetStamps(state);
    }

    /** The project that it was opened for. */
    public String project() {
        return index.tree.project;
    }

    /**
     * From now on its snapshots have the ACLs and the extended attributes of the namespace {@code user}, also those that it has
     * had before, and a restore removes those that its snapshot lacks. Only nodes of format level 31 can read such snapshots.
     * The restore of one has the same effect.
     */
    public void keepAttributes() {
        index.tree.keepAttributes();
    }

    /** Returns when the disk has all that was written to the file system of this path. */
    public static void sync(Path path) throws IOException {
        Index.sync(path);
    }

    /** Deletes a tree if it exists, whatever owners, modes, names and depth a program has given it. It does not sync. */
    public static void deleteTree(Path path) throws IOException {
        Libc.load();
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            Eraser.empty(Descriptor.paths(VolumeOwners::broker), Descriptor.nameOf(path.toAbsolutePath()));
        }
        Files.deleteIfExists(path);
    }

    /**
     * Stores the state that all directories have at one instant. Their own disk has at least that state on return,
     * unless the snapshot is a head.
     *
     * @return in the order of the sources. A root equals its base if nothing has changed
     */
    public static List<SnapshotRoot> capture(List<Source> sources, VolumeWriter writers) throws IOException {
        sources.forEach(source -> source.directory.index.tree.hasChanged = true);
        try (Capture capture = new Capture(sources.stream()
                .map(source -> new DirectoryCapture(source.directory.index, source.packs, source.base, source.isHead)).toList(),
                writers, sources.getFirst().directory.project())) {
            List<SnapshotRoot> roots = capture.run();
            sources.forEach(source -> source.directory.markUnchanged());
            return roots;
        } catch (Limits.ExceededException | Limits.CrowdedException e) {
            for (Source source : sources) {
                source.directory.index.forgetTree();
            }
            throw e;
        }
    }

    /** Whether it may differ from its last capture or restore. It pauses nobody, and costs nearly nothing while nobody writes. */
    public boolean mayHaveChanged(VolumeWriter writers) throws IOException {
        LiveTree tree = index.tree;
        if (tree.hasChanged || index.binding.isEmpty()) {
            return true;
        }
        OpenFiles open = OpenFiles.of(writers.pids());
        try {
            tree.suspect(open);
            tree.doubtLateWrites(FileClock.nowNanos());
            new Scan(tree, false).refresh();
            tree.hasChanged = tree.hasChanged || (!tree.unreadFiles().isEmpty()
                    && !FileReader.areUnchanged(tree, new PageCache(index.binding.get().manifest().packs(), index.local)));
        } catch (IOException e) {
            Tasks.checkInterrupt();
            // A capture mends the index, or reports what is wrong.
            LOG.debug("{} cannot be compared with its last snapshot", Names.escape(tree.path), e);
            tree.hasChanged = true;
        }
        return tree.hasChanged;
    }

    /**
     * The space that it takes now. It is as cheap, and takes the kernel's waiting events. If those are not enough, the result for
     * a large tree lags by up to 40 s for each 100,000 entries. So does that for one without a tree, which has passed a limit
     * or lost its heap.
     */
    public Measurement measure() throws IOException {
        try {
            measureBytes();
            return new Measurement(lastUsage(), "");
        } catch (Limits.ExceededException | Limits.CrowdedException e) {
            if (walked.isEmpty()) {
                LOG.debug("{} is measured without its tree", data, e);
                walked = Optional.of(DiskWalk.measure(List.of(data), index.tree.isOnXfs).getOrDefault(data, DiskUsage.NONE));
            }
            return new Measurement(walked.get(), e instanceof Limits.ExceededException ? e.getMessage() : "");
        }
    }

    /** What the capture or the restore that has just succeeded has found. It reads nothing. */
    public DiskUsage lastUsage() {
        return index.tree.usage();
    }

    /** Gives back the heap and the watches that it has beyond its project's share. Its owner calls this regularly. */
    public void giveWay() throws IOException {
        index.tree.watches.giveWay();
        try {
            index.tree.checkHeap();
        } catch (Limits.ExceededException | Limits.CrowdedException e) {
            LOG.debug("{} gives back its heap", data, e);
            index.forgetTree();
        }
    }

    /**
     * Brings the tree up to date for {@link #measure}, and returns the sum of the files' lengths.
     *
     * @throws Limits.ExceededException if the volume passes a limit of its own. Those of attributes fail only a capture
     */
    long measureBytes() throws IOException {
        boolean isWalkDue = System.nanoTime() - nextWalkAtNanos >= 0;
        if (passedLimit.isPresent() && !isWalkDue) {
            throw passedLimit.get();
        }
        passedLimit = Optional.empty();
        walked = Optional.empty();
        boolean isFresh = index.tree.entries() == 0;
        index.tree.takeEvents();
        if (index.tree.needsWalk && (isWalkDue || index.isCheapToWalk())) {
            // Its project may have a share of the watches again.
            index.distrustEvents();
            index.tree.suspectAll();
            postponeWalks(index.tree.entries());
        }
        try {
            new Scan(index.tree, false).examineSuspects();
        } catch (Limits.ExceededException | Limits.CrowdedException e) {
            if (!isFresh) {
                // A scan counts what was deleted until its end, so only a new tree proves it.
                index.forgetTree();
                return measureBytes();
            }
            passedLimit = Optional.of(e);
            postponeWalks(Math.max(index.tree.entries(), Limits.MAX_ENTRIES / 10));
            index.forgetTree();
            throw e;
        }
        return lastUsage().lengthBytes();
    }

    /** Makes the next call walk the whole tree, and so find what raises no event. */
    public void distrustEvents() {
        index.distrustEvents();
        postponeWalks(0);
    }

    /** Makes the directory equal to the snapshot, durably, and fetches only what differs. Nobody else may write meanwhile. */
    public void restore(PackStore packs, SnapshotRoot root) throws IOException {
        index.tree.hasChanged = true;
        index.tree.needsWalk = true;
        Restore.run(index, packs, root);
        markUnchanged();
    }

    private void markUnchanged() {
        index.tree.hasChanged = false;
        passedLimit = Optional.empty();
    }

    private void postponeWalks(int entries) {
        nextWalkAtNanos = System.nanoTime() + entries * WALK_INTERVAL_NANOS_PER_ENTRY;
    }

    @Override
    public void close() {
        index.close();
    }
}
