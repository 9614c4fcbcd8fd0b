package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobRowKey;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.PageWindow;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds up the bytes of a container by tier, from its index rows in order. Content that snapshots or versions share counts once,
 * in the tier of the first state that names it. Each Put Block List makes a new content, so the blocks that it keeps count again.
 */
public final class BlobSizes {

    private static final int PAGE_ROWS = 1_000;
    private static final int PAGE_BYTES = 512;
    /** Remembered of one blob, and of one window of pages. Beyond that, what is shared may count again. */
    private static final int MAX_SHARED = 50_000;

    private final Map<AccessTier, Long> bytes = new EnumMap<>(AccessTier.class);
    /** The greatest length of each content of the present blob. */
    private final Map<Long, Long> contents = new HashMap<>();
    /** The pages of the present window that were counted, by the write that they come from. */
    private final Map<ChunkRun, BitSet> pages = new HashMap<>();
    private String blob;
    private BlobRowKey.Pages window;

    private BlobSizes() {}

    /** Blocks, and runs {@code pause} before each read. Includes what is deleted softly. */
    public static Map<AccessTier, Long> of(RowStore store, ContainerRanges container, Runnable pause) {
        BlobReads reads = BlobReads.ofEverything(store, Runnable::run);
        BlobSizes sizes = new BlobSizes();
        byte[] from = BlobRows.from("");
        while (from != null) {
            pause.run();
            BlobReads.Page page =
                    reads.page(container, from, BlobRows.indexEnd(), PAGE_ROWS, List.of()).toCompletableFuture().join();
            page.rows().forEach(sizes::row);
            from = page.next();
        }
        return sizes.bytes;
    }

    private void row(Row row) {
        BlobRowKey key = BlobRows.parse(row.key());
        if (!key.blob().equals(blob)) {
            blob = key.blob();
            contents.clear();
            window = null;
        }
        switch (key) {
            case BlobRowKey.Current current -> state(row);
            case BlobRowKey.Snapshot snapshot -> state(row);
            case BlobRowKey.Version version -> state(row);
            case BlobRowKey.Pages written -> window(written, PageWindow.decode(row.value()));
            case BlobRowKey.UncommittedBlock block -> add(AccessTier.HOT, BlobRows.run(row.value()).lengthBytes());
            case BlobRowKey.Segment inLength -> { }
            case BlobRowKey.InlineBytes inLength -> { }
            case BlobRowKey.Uncommitted summary -> { }
        }
    }

    private void state(Row row) {
        BlobState state = BlobRows.state(row.key(), row.value());
        if (!state.hasContent()) {
            return;
        }
        long contentId = state.content().contentId();
        long unshared = Math.max(0, state.lengthBytes() - contents.getOrDefault(contentId, 0L));
        if (contents.size() < MAX_SHARED) {
            contents.merge(contentId, unshared, Long::sum);
        }
        long texts = state.name().length() + characters(state.metadata()) + characters(state.tags());
        add(state.tier() == null ? AccessTier.HOT : state.tier(),
                texts + (state.content() instanceof BlobContent.Pages ? 0 : unshared));
    }

    private void window(BlobRowKey.Pages key, PageWindow written) {
        boolean same = window != null && window.contentId() == key.contentId() && window.offset() == key.offset();
        if (!same || pages.size() > MAX_SHARED) {
            pages.clear();
        }
        window = key;
        long blobEnd = contents.getOrDefault(key.contentId(), 0L) - key.offset();
        for (PageWindow.Slice slice : written.slices()) {
            int end = Math.clamp(blobEnd, slice.offset(), slice.offset() + slice.lengthBytes());
            BitSet counted = pages.computeIfAbsent(slice.run(), run -> new BitSet());
            long before = counted.cardinality();
            counted.set(slice.offset() / PAGE_BYTES, end / PAGE_BYTES);
            add(AccessTier.HOT, (counted.cardinality() - before) * PAGE_BYTES);
        }
    }

    private static long characters(Map<String, String> pairs) {
        return pairs.entrySet().stream().mapToLong(pair -> pair.getKey().length() + pair.getValue().length()).sum();
    }

    private void add(AccessTier tier, long more) {
        bytes.merge(tier, more, Long::sum);
    }
}
