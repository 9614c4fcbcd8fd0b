package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobRowKey;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.PageMap;
import io.lazuli.storage.partition.blob.PageWindow;
import io.lazuli.storage.partition.blob.service.LostBlob.Part;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads rows again after the nodes have missed chunks, and finds what still needs those. A blob may have been deleted and swept
 * meanwhile, and rows of blocks and pages outlive their last state until they are tidied. It blocks, and is used once.
 */
final class LossConfirmation {

    private final BlobReads reads;
    private final ContainerRanges ranges;
    private final NavigableSet<ChunkId> missing;
    private final Map<String, Set<Part>> partsByBlob = new TreeMap<>();
    /** For each row of blocks or pages that names a missing chunk: whether a content needs that chunk. */
    private final Map<String, List<Predicate<BlobContent>>> testsByBlob = new HashMap<>();
    private Row previous;

    LossConfirmation(BlobReads reads, ContainerRanges ranges, NavigableSet<ChunkId> missing) {
        this.reads = reads;
        this.ranges = ranges;
        this.missing = missing;
    }

    /** Returns the parts that lack bytes, by the blobs' names. The rows are those of the first reading, one or more. */
    Map<String, Set<Part>> confirm(List<Row> rows) {
        byte[] first = rows.getFirst().key();
        byte[] last = rows.getLast().key();
        byte[] from = BlobRows.parse(first) instanceof BlobRowKey.Pages key ? windowStart(key) : first;
        scan(from, Arrays.copyOf(last, last.length + 1), row -> {
            if (ChunkSpan.namedBy(row).stream().anyMatch(span -> span.containsAny(missing))) {
                attribute(row);
            }
            previous = row;
        });
        testsByBlob.forEach((blob, tests) -> scan(BlobRows.currentKey(blob), BlobRows.behindStates(blob), row -> {
            BlobContent content = BlobRows.state(row.key(), row.value()).content();
            if (tests.stream().anyMatch(needs -> needs.test(content))) {
                add(blob, partOfState(row));
            }
        }));
        return partsByBlob;
    }

    private void attribute(Row row) {
        switch (BlobRows.parse(row.key())) {
            case BlobRowKey.Segment key -> testsOf(key).add(segmentTest(key, BlobRows.segment(row.value())));
            case BlobRowKey.Pages key -> testsOf(key).add(windowTest(key, PageWindow.decode(row.value())));
            case BlobRowKey.UncommittedBlock key -> add(key.blob(), Part.UNCOMMITTED);
            default -> add(BlobRows.nameOf(row.key()), partOfState(row));
        }
    }

    /** A snapshot of an append blob shares a segment with later blocks, which it does not need. */
    private Predicate<BlobContent> segmentTest(BlobRowKey.Segment key, List<BlockRef> blocks) {
        long firstLostOffset = key.offset() + blocks.stream().map(BlockRef::run)
                .takeWhile(run -> !ChunkSpan.of(run).containsAny(missing)).mapToLong(ChunkRun::lengthBytes).sum();
        return content -> content instanceof BlobContent.Blocks list && list.contentId() == key.contentId()
                && firstLostOffset < list.tailOffset();
    }

    /** Of a window's rows, a content uses only the first that is not newer than itself. */
    private Predicate<BlobContent> windowTest(BlobRowKey.Pages key, PageWindow window) {
        boolean hasNewerRow = previous != null && Arrays.compareUnsigned(previous.key(), windowStart(key)) >= 0;
        long replacedAtGeneration = hasNewerRow ? PageWindow.decode(previous.value()).generation() : Long.MAX_VALUE;
        return content -> content instanceof BlobContent.Pages pages && pages.contentId() == key.contentId()
                && PageMap.counts(pages, window) && pages.generation() < replacedAtGeneration
                && PageMap.slices(pages, key.offset(), window).stream().map(ChunkSpan::of)
                        .anyMatch(span -> span.containsAny(missing));
    }

    private static byte[] windowStart(BlobRowKey.Pages key) {
        return BlobRows.pagesKey(key.blob(), key.contentId(), key.offset());
    }

    private static Part partOfState(Row row) {
        if (BlobRows.state(row.key(), row.value()).deleted() != null) {
            return Part.DELETED;
        }
        return switch (BlobRows.parse(row.key())) {
            case BlobRowKey.Snapshot key -> Part.SNAPSHOT;
            case BlobRowKey.Version key -> Part.VERSION;
            default -> Part.CURRENT;
        };
    }

    private List<Predicate<BlobContent>> testsOf(BlobRowKey key) {
        return testsByBlob.computeIfAbsent(key.blob(), blob -> new ArrayList<>());
    }

    private void add(String blob, Part part) {
        partsByBlob.computeIfAbsent(blob, name -> EnumSet.noneOf(Part.class)).add(part);
    }

    private void scan(byte[] from, byte[] to, Consumer<Row> visitor) {
        byte[] next = from;
        while (next != null && Arrays.compareUnsigned(next, to) < 0) {
            BlobReads.Page page = Blocking.await(reads.page(ranges, next, to, StoreLimits.MAX_PAGE_ROWS, List.of()));
            page.rows().forEach(visitor);
            next = page.next();
        }
    }
}
