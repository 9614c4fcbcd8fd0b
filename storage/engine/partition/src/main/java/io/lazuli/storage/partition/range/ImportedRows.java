package io.lazuli.storage.partition.range;

import io.lazuli.storage.store.RowOp;
import java.util.Arrays;
import java.util.List;

/** What a {@link RangeRequest.Import} means to a range of any kind. */
final class ImportedRows {

    private ImportedRows() {}

    static long bytesOf(RangeRequest.Import request) {
        return request.rows().stream().mapToLong(row -> row.key().length + row.value().length).sum();
    }

    /** Whether none of the rows is one of the range's own, such as its header. */
    static boolean areOfSpans(RangeRequest.Import request, List<Byte> tags) {
        return request.rows().stream().allMatch(row -> tags.contains(row.key()[0]));
    }

    /** The lowest and the highest key without its tag. A range that serves both serves all. */
    static List<byte[]> outerKeys(RangeRequest.Import request) {
        List<byte[]> keys =
                request.rows().stream().map(row -> RangeRows.keyOf(row.key())).sorted(Arrays::compareUnsigned).toList();
        return keys.isEmpty() ? keys : List.of(keys.getFirst(), keys.getLast());
    }

    /** They are looked up only so that rows which come twice count once in the range's size. */
    static List<RangeLogic.Wanted> wanted(RangeRequest.Import request) {
        return request.rows().stream().map(row -> new RangeLogic.Wanted(row.key(), false)).toList();
    }

    static RangeLogic.Outcome.Made made(RangeRequest.Import request, long nowTicks) {
        List<RowOp> ops = request.rows().stream().<RowOp>map(row -> new RowOp.Put(row.key(), row.value())).toList();
        return new RangeLogic.Outcome.Made(ops, Math.max(request.latestTicks(), nowTicks), 0, 0, new RangeReply.Done());
    }
}
