package io.lazuli.storage.partition.transfer;

import io.lazuli.storage.partition.blob.BlobPart;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.ContainerSwitch;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads containers and their blobs from the checkpoints of all groups, as {@link RangeExport} does. Blobs come in the order of
 * their names. The parts of one blob follow each other: those of the index, then its inline bytes. The rows that mark pending
 * copies are left out, because no copy goes on after a restore. So are change logs, because a restore begins another history.
 */
public final class ContainerExport {

    /** Of each of the two spans in a page. */
    private static final int MAX_SPAN_ROWS = 500;
    /** A page ends with the row of the index that reaches it. Such rows take about three times their size as text. */
    private static final int MAX_INDEX_BYTES = 320 << 10;

    /** @param next the cursor of the next page; empty after the last */
    public record Containers(List<ContainerState> states, String next) {}

    /** @param next the cursor of the next page; empty after the last */
    public record Parts(List<BlobPart> parts, String next) {}

    /** Where both spans go on. */
    private record Cursor(Slice slice, byte[] indexFrom, byte[] dataFrom) {

        static Cursor beginOf(Slice slice) {
            return new Cursor(slice, slice.begin(RangeRows.INDEX), slice.begin(RangeRows.DATA));
        }

        static Cursor parse(String text) {
            String[] parts = text.split("\\.", -1);
            if (parts.length != 3) {
                throw new IllegalArgumentException("not a cursor of a container: " + text);
            }
            Base64.Decoder decoder = Base64.getUrlDecoder();
            return new Cursor(Slice.parse(parts[0]), decoder.decode(parts[1]), decoder.decode(parts[2]));
        }

        String text() {
            Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
            return slice.text() + "." + encoder.encodeToString(indexFrom) + "." + encoder.encodeToString(dataFrom);
        }
    }

    /** What was read of one span and is not taken yet. */
    private static final class Span {

        private final Deque<Row> rows;
        private final boolean more;
        private byte[] from;
        private long takenBytes;

        Span(RowPage page, byte[] from) {
            this.rows = new ArrayDeque<>(page.rows());
            this.more = page.more();
            this.from = from;
        }

        /** Whether its next row, or that there is none, is known. */
        boolean isKnown() {
            return !rows.isEmpty() || !more;
        }

        boolean isOver() {
            return rows.isEmpty() && !more;
        }

        BlobPart take() {
            Row row = rows.remove();
            from = Arrays.copyOf(row.key(), row.key().length + 1);
            takenBytes += row.key().length + row.value().length;
            return BlobPart.of(row);
        }
    }

    private final RangeExport ranges;

    /** @param groups all that have a checkpoint in {@code store} */
    public ContainerExport(RowStore store, List<Integer> groups) {
        this.ranges = new RangeExport(DirectoryKind.CONTAINERS, store, groups);
    }

    /** See {@link RangeExport#isWhole}. */
    public boolean isWhole(String account) {
        return ranges.isWhole(account);
    }

    /** A page of the account's containers, those deleted softly included. The first cursor is empty. */
    public Containers containers(String account, String cursor) {
        RangeExport.Listing listing = ranges.list(account, cursor);
        return new Containers(listing.entries().stream().map(TableEntry::container).toList(), listing.next());
    }

    /** A page of the container with that {@linkplain ContainerState#number number}. The first cursor is empty. */
    public Parts parts(String account, long number, String cursor) {
        Cursor at = cursor.isEmpty() ? Cursor.beginOf(ranges.first(account, number)) : Cursor.parse(cursor);
        RowPage indexPage = ranges.scan(at.slice, at.indexFrom, MAX_SPAN_ROWS);
        Span index = new Span(indexPage, at.indexFrom);
        Span data = new Span(ranges.scan(reachOf(indexPage, at.slice), at.dataFrom, MAX_SPAN_ROWS), at.dataFrom);
        List<BlobPart> parts = new ArrayList<>();
        while (index.isKnown() && data.isKnown() && index.takenBytes < MAX_INDEX_BYTES) {
            if (index.isOver() && data.isOver()) {
                return new Parts(parts, ranges.next(at.slice).map(slice -> Cursor.beginOf(slice).text()).orElse(""));
            }
            parts.add((isIndexNext(index, data) ? index : data).take());
        }
        return new Parts(parts, new Cursor(at.slice, index.from, data.from).text());
    }

    /** The parts of one blob, as far as a page holds them. */
    public List<BlobPart> partsOf(String account, long number, String blob) {
        byte[] low = RangeRows.keyOf(BlobRows.currentKey(blob));
        Slice one = new Slice(ranges.slice(account, number, low).partition(), low, RangeRows.keyOf(BlobRows.behind(blob)));
        return Stream.of(RangeRows.INDEX, RangeRows.DATA)
                .flatMap(span -> ranges.scan(one, one.begin(span), MAX_SPAN_ROWS).rows().stream()).map(BlobPart::of).toList();
    }

    /** Whether the container was told to keep versions. Its first range is the first to be told. */
    public boolean keepsVersions(String account, long number) {
        return ContainerSwitch.KEEPS_VERSIONS.isIn(ranges.sizeOf(ranges.first(account, number)).switches());
    }

    /** Whether one group has all blobs of the container. */
    public boolean liesInOneGroup(String account, long number) {
        return Stream.iterate(Optional.of(ranges.first(account, number)), Optional::isPresent, at -> at.flatMap(ranges::next))
                .map(slice -> slice.orElseThrow().partition().group()).distinct().count() == 1;
    }

    /** The slice up to the last blob of the page. Inline bytes behind it would be read in vain. */
    private static Slice reachOf(RowPage index, Slice slice) {
        return index.more()
                ? new Slice(slice.partition(), slice.low(), RangeRows.keyOf(behindBlob(index.rows().getLast()))) : slice;
    }

    private static boolean isIndexNext(Span index, Span data) {
        if (index.isOver() || data.isOver()) {
            return data.isOver();
        }
        return Arrays.compareUnsigned(index.rows.element().key(), behindBlob(data.rows.element())) < 0;
    }

    /** Behind the index rows of the row's blob. */
    private static byte[] behindBlob(Row row) {
        return BlobRows.behind(BlobRows.nameOf(row.key()));
    }
}
