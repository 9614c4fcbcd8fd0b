package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.config.FileDescriptors;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells the operator what is wrong with one directory of chunks, for as long as that has consequences. Any thread. */
final class ChunkWarnings {

    private static final String EXTENTS_CAUSE = "chunk-extents";
    private static final String INDEX_CAUSE = "chunk-index";
    private static final String DISK_CAUSE = "chunk-syncs";
    private static final int MAX_NAMED_FILES = 3;

    private final NodeWarnings warnings;
    private final Path directory;
    private final Extents extents;
    private final ChunkIndex index;
    private final SyncHealth health;
    /** The numbers of the extents that were found damaged since no chunk was wanted. */
    private final SortedSet<Integer> damagedExtents;
    /** Why the start made the index anew; null if it did not, or all chunks have been verified since. */
    private String rebuiltFor;

    ChunkWarnings(NodeWarnings warnings, Path directory, Extents extents, Recovery.Recovered recovered, SyncHealth health) {
        this.warnings = warnings;
        this.directory = directory;
        this.extents = extents;
        this.health = health;
        index = recovered.index();
        damagedExtents = new TreeSet<>(recovered.damagedExtents());
        rebuiltFor = recovered.indexDamage().orElse(null);
    }

    synchronized void foundIn(int extent) {
        damagedExtents.add(extent);
        review();
    }

    /** The scrubber has no pass under way. A new index has made it begin one. */
    synchronized void scrubbed() {
        rebuiltFor = null;
        review();
    }

    /** Raises what holds now, and clears the rest. */
    synchronized void review() {
        if (index.wanted() > 0) {
            raise(EXTENTS_CAUSE, "bytes of blobs in " + namedFiles() + " are damaged or lost; other nodes replace them"
                    + " if they have a copy; otherwise restore the blobs that cannot be read from a backup, or delete them");
        } else {
            damagedExtents.clear();
            clear(EXTENTS_CAUSE);
        }
        String ofIndex = "the chunk index in " + directory.resolve("index");
        if (index.damage().isPresent()) {
            raise(INDEX_CAUSE, ofIndex + " is damaged (" + index.damage().orElseThrow()
                    + "); its chunks do not count as copies; restart this node, which makes the index anew");
        } else if (rebuiltFor != null) {
            raise(INDEX_CAUSE, ofIndex + " was damaged (" + rebuiltFor
                    + "); it has been made anew, and all chunks are being verified; look after this disk");
        } else {
            clear(INDEX_CAUSE);
        }
        Optional<String> failure = health.failure();
        if (failure.filter(FileDescriptors::namesShortage).isPresent()) {
            raise(DISK_CAUSE, ofIndex + " has stopped for " + FileDescriptors.SHORTAGE + "; " + FileDescriptors.REMEDY);
        } else if (failure.isPresent()) {
            raise(DISK_CAUSE, "the disk of " + directory + " keeps failing (" + failure.orElseThrow()
                    + "); it takes no bytes of blobs; check its mount and the system's log, or replace it");
        } else if (health.isSlow()) {
            raise(DISK_CAUSE, "the disk of " + directory + " is slow: its syncs take more than " + SyncHealth.SLOW_MILLIS
                    + " ms; uploads that need it wait; stop other programs that use it, or replace it");
        } else {
            clear(DISK_CAUSE);
        }
    }

    /** The directory is no longer in use. */
    synchronized void clearAll() {
        List.of(EXTENTS_CAUSE, INDEX_CAUSE, DISK_CAUSE).forEach(this::clear);
    }

    /** A node's disks share its warnings, so each cause includes the directory. */
    private void raise(String cause, String text) {
        warnings.raise(cause + " " + directory, text);
    }

    private void clear(String cause) {
        warnings.clear(cause + " " + directory);
    }

    private String namedFiles() {
        if (damagedExtents.isEmpty()) {
            return directory.resolve("extents").toString();
        }
        String named = damagedExtents.stream().limit(MAX_NAMED_FILES).map(extents::nameOf).collect(Collectors.joining(", "));
        return damagedExtents.size() > MAX_NAMED_FILES ? named + " and further files" : named;
    }
}
