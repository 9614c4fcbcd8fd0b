package io.lazuli.volume.snapshot;

import java.io.IOException;

/**
 * Writes a directory as a search tree. Hashes of the names decide where its chunks end, so one changed entry changes about one
 * chunk on each level. A higher chunk has the last name and the place of each lower one.
 */
final class ListingWriter {

    private static final int MIN_ITEMS = 8;
    private static final int MEAN_ITEMS = 64;
    private static final int MAX_ITEMS = 256;
    /** A run ends once its entries have so many bytes of attributes. That keeps it below {@link Chunk#MAX_BYTES}. */
    private static final int FULL_ATTRIBUTES_BYTES = 64 << 10;

    private final Chunk.Sink sink;
    private final int level;
    private final Encoder run = new Encoder();
    private int items;
    private int attributesBytes;
    private byte[] lastName;
    private ListingWriter above;

    ListingWriter(Chunk.Sink sink) {
        this(sink, 0);
    }

    private ListingWriter(Chunk.Sink sink, int level) {
        this.sink = sink;
        this.level = level;
    }

    /** The names must come in order. */
    void add(StoredEntry entry) throws IOException {
        entry.encode(beginItem(entry.name()));
        attributesBytes += entry.attributes().storedBytes();
    }

    Chunk finish() throws IOException {
        if (above == null) {
            return items == 0 ? null : sink.write(level, run);
        }
        endRun();
        return above.finish();
    }

    private Encoder beginItem(byte[] name) throws IOException {
        if (items == MAX_ITEMS || attributesBytes >= FULL_ATTRIBUTES_BYTES
                || (items >= MIN_ITEMS && Names.hash(level, name) % MEAN_ITEMS == 0)) {
            endRun();
        }
        items++;
        lastName = name;
        return run;
    }

    private void endRun() throws IOException {
        if (above == null) {
            above = new ListingWriter(sink, level + 1);
        }
        above.beginItem(lastName).bytes(lastName).chunk(sink.write(level, run));
        run.clear();
        items = 0;
        attributesBytes = 0;
    }
}
