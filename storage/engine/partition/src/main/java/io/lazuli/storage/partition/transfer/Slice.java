package io.lazuli.storage.partition.transfer;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.range.RangeRows;
import java.util.Base64;

/**
 * Keys of a table or container whose rows, in all spans, are of one moment. No PartitionKey and no blob lies in two slices. Other
 * checkpoints may have the same keys as of another moment, so a cursor must carry its slice ({@link #text}).
 *
 * @param partition reads the rows; beyond the bounds it has others, which do not count
 * @param low first key without a tag, empty for the start
 * @param high first key behind, empty for the end
 */
public record Slice(PartitionId partition, byte[] low, byte[] high) {

    private static final byte VERSION = 1;

    public boolean isLast() {
        return high.length == 0;
    }

    /** The first row key of a span. */
    public byte[] begin(byte tag) {
        return RangeRows.rowKey(tag, low);
    }

    /** The first row key behind a span. */
    public byte[] end(byte tag) {
        return RangeRows.rowEnd(tag, high);
    }

    /** The part from that key on. @param key without a tag */
    public Slice from(byte[] key) {
        return new Slice(partition, key, high);
    }

    /** Letters, digits, hyphens and underscores. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString(new RowWriter(VERSION).text(partition.toString()).binary(low).binary(high).bytes());
    }

    public static Slice parse(String text) {
        RowScanner in = new RowScanner(Base64.getUrlDecoder().decode(text), VERSION);
        return new Slice(PartitionId.parse(in.text()), in.binary(), in.binary());
    }
}
