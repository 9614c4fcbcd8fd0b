package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.NodeWarnings;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells the operator which files of a node's chunks are damaged, for as long as that has consequences. Any thread. */
final class ChunkWarnings {

    private static final String EXTENTS_CAUSE = "chunk-extents";
    private static final String INDEX_CAUSE = "chunk-index";
    private static final int MAX_NAMED_FILES = 3;

    private final NodeWarnings warnings;
    private final Path directory;
    private final Extents extents;
    private final ChunkIndex index;
    /** The numbers of the extents that were found damaged since no chunk was wanted. */
    private final SortedSet<Integer> damagedExtents;
    /** Why the start made the index anew; null if it did not, or all chunks have been verified since. */
    private String rebuiltFor;

    ChunkWarnings(NodeWarnings warnings, Path directory, Extents extents, Recovery.Recovered recovered) {
        this.warnings = warnings;
        this.directory = directory;
        this.extents = extents;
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
            warnings.raise(EXTENTS_CAUSE, "bytes of blobs in " + namedFiles() + " are damaged or lost; other nodes replace them"
                    + " if they have a copy; otherwise restore the blobs that cannot be read from a backup, or delete them");
        } else {
            damagedExtents.clear();
            warnings.clear(EXTENTS_CAUSE);
        }
        String ofIndex = "the chunk index in " + directory.resolve("index");
        if (index.damage().isPresent()) {
            warnings.raise(INDEX_CAUSE, ofIndex + " is damaged (" + index.damage().orElseThrow()
                    + "); its chunks do not count as copies; restart this node, which makes the index anew");
        } else if (rebuiltFor != null) {
            warnings.raise(INDEX_CAUSE, ofIndex + " was damaged (" + rebuiltFor
                    + "); it has been made anew, and all chunks are being verified; look after this disk");
        } else {
            warnings.clear(INDEX_CAUSE);
        }
    }

    private String namedFiles() {
        if (damagedExtents.isEmpty()) {
            return directory.resolve("extents").toString();
        }
        String named = damagedExtents.stream().limit(MAX_NAMED_FILES).map(extents::nameOf).collect(Collectors.joining(", "));
        return damagedExtents.size() > MAX_NAMED_FILES ? named + " and further files" : named;
    }
}
