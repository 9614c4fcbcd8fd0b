package io.lazuli.storage.partition.blob;

import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.store.RowOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The rows of a container's change logs. Durable format: golden-file tests hold it.
 *
 * <pre>
 * H anchor 00             the {@link LogHead} of a log
 * L anchor 00 sequence    a {@link LogEntry}
 * </pre>
 *
 * <p>A range writes to the log whose anchor is its first key. The anchor places these rows like those of a blob with that name.
 * So a log stays with the range that has its anchor, through splits, merges and moves.
 */
public final class ChangeRows {

    public static final byte HEADS = 'H';
    public static final byte ENTRIES = 'L';
    /** Of the range that begins the container. Its log exists from the moment that changes are recorded. */
    public static final String FIRST_ANCHOR = "";

    private ChangeRows() {}

    public static byte[] headKey(String anchor) {
        return key(HEADS, anchor, 0).array();
    }

    public static byte[] entryKey(String anchor, long sequence) {
        return key(ENTRIES, anchor, Long.BYTES).putLong(sequence).array();
    }

    /** Removes the heads and entries of all logs in a row space. */
    public static List<RowOp> removalOfAll() {
        return List.of(removalOf(HEADS), removalOf(ENTRIES));
    }

    private static RowOp removalOf(byte tag) {
        return new RowOp.DeleteRange(new byte[] {tag}, RangeRows.rowEnd(tag, new byte[0]));
    }

    private static ByteBuffer key(byte tag, String anchor, int furtherBytes) {
        byte[] name = anchor.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + name.length + 1 + furtherBytes).put(tag).put(name).put((byte) 0);
    }
}
