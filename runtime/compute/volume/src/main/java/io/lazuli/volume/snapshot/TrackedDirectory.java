package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.host.volume.VolumeWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A volume's directory with the index of what its last snapshot holds. One thread at a time may use it. All methods block, and an
 * interrupt ends them soon. They follow no link and wait for no pipe, whatever a program does meanwhile. After any failure or
 * crash the next call is right again.
 */
public final class TrackedDirectory implements AutoCloseable {

    /** @param base the snapshot whose packs may be used again; empty to store everything. The index may be of another one */
    public record Source(TrackedDirectory directory, PackStore packs, Optional<SnapshotRoot> base) {}

    /** @param roots in the order of the sources. A root equals its base if nothing has changed */
    public record Captured(List<SnapshotRoot> roots, long pauseNanos) {}

    /** @param state has the index and the spool. Both directories exist */
    public static TrackedDirectory open(Path data, Path state) throws IOException {
        throw new UnsupportedOperationException();
    }

    /**
     * Stores the state that all directories have at one instant. Their own disk has at least that state on return.
     *
     * @param onInstant runs when the directories are no longer read, which may be before all is stored
     */
    public static Captured capture(List<Source> sources, VolumeWriter writers, Runnable onInstant) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** Whether it may differ from its last capture or restore. It pauses nobody, and costs nearly nothing while nobody writes. */
    public boolean mayHaveChanged(VolumeWriter writers) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** The sum of the files' lengths now. It is as cheap, and takes the kernel's waiting events. */
    public long measureBytes() throws IOException {
        throw new UnsupportedOperationException();
    }

    /** Makes the next call walk the whole tree, and so find what raises no event. */
    public void distrustEvents() {
        throw new UnsupportedOperationException();
    }

    /** Makes the directory equal to the snapshot, durably, and fetches only what differs. Nobody else may write meanwhile. */
    public void restore(PackStore packs, SnapshotRoot root) throws IOException {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }
}
