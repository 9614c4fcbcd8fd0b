package io.lazuli.storage.partition.blob.service;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * A blob with bytes of which no node that has answered holds a sound copy.
 *
 * @param gone whether all nodes and disks have answered; otherwise one that is away may have the bytes
 * @param parts what lacks bytes; never empty
 */
public record LostBlob(String account, String container, String name, boolean gone, Set<Part> parts) {

    /** Markers hold the constants by name. */
    public enum Part {
        CURRENT,
        SNAPSHOT,
        VERSION,
        /** A state that is soft-deleted, or anything in a soft-deleted container. */
        DELETED,
        UNCOMMITTED
    }

    public LostBlob {
        parts = Collections.unmodifiableSet(EnumSet.copyOf(parts));
    }

    /** Joins two findings about the same blob. */
    LostBlob merge(LostBlob other) {
        Set<Part> all = EnumSet.copyOf(parts);
        all.addAll(other.parts);
        return new LostBlob(account, container, name, gone || other.gone, all);
    }
}
