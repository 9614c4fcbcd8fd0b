package io.lazuli.backup;

import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.Gzip;
import io.lazuli.backup.pack.PackWriter;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Takes the pieces of a backup. Writes those that no usable pack has, and remembers which packs it relies on. Any thread. */
final class PieceSink {

    private final Catalog catalog;
    private final PackWriter writer;
    private final Set<String> reusedPacks = ConcurrentHashMap.newKeySet();
    private final LongAdder reusedBytes = new LongAdder();

    PieceSink(Catalog catalog, PackWriter writer) {
        this.catalog = catalog;
        this.writer = writer;
    }

    /** If true, the caller must {@link #add} the piece, or fail. */
    boolean needs(String piece) {
        if (!writer.claim(piece)) {
            return false;
        }
        Optional<Catalog.Copy> copy = catalog.copies(piece).stream().filter(found -> found.pack().usable()).findFirst();
        copy.ifPresent(found -> {
            reusedPacks.add(found.pack().name());
            reusedBytes.add(found.lengthBytes());
        });
        return copy.isEmpty();
    }

    void add(String piece, byte[] bytes) {
        writer.add(piece, bytes);
    }

    void addStretch(String piece, byte[] lines) {
        if (needs(piece)) {
            add(piece, Gzip.compress(lines));
        }
    }

    /** Makes all pieces durable, and returns the packs that they are in. */
    Set<String> flush() {
        writer.flush();
        Set<String> packs = new HashSet<>(reusedPacks);
        packs.addAll(writer.packs());
        return packs;
    }

    long reusedBytes() {
        return reusedBytes.sum();
    }
}
