package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Makes a snapshot of a tar stream, on any node and without unpacking it. */
public final class TarImport {

    private TarImport() {}

    /**
     * Blocks. The entries are laid over the base, below the path; directories are merged and made where they lack.
     *
     * @param path as {@link SnapshotReader} writes it
     * @param maxBytes of the result's files
     * @throws IllegalArgumentException with a line for people, if the stream is no whole tar, leads outside, or passes a limit
     */
    public static SnapshotRoot store(PackStore packs, Optional<SnapshotRoot> base, String path, InputStream tar, long maxBytes)
            throws IOException {
        throw new UnsupportedOperationException();
    }
}
