package io.lazuli.storage.partition.blob;

import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.Row;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * One change in a log.
 *
 * @param before where the log stood before it
 * @param behind where the log stands with it
 * @param ticks the number of the decision. It grows within a log, and for one name across all logs
 */
public record LogEntry(LogPosition before, LogPosition behind, long ticks, BlobChange change) {

    private static final byte VERSION = 1;

    static byte[] encode(int checksumBefore, long ticks, BlobChange change) {
        RowWriter out = new RowWriter(VERSION).number(checksumBefore).longs(ticks).text(change.name())
                .number(codeOf(change.kind())).text(change.etag()).longs(change.lengthBytes()).longs(change.dateMillis());
        if (change.attribution() != null) {
            MovePeer.write(out.text(change.attribution().author()), change.attribution().moveSource());
            MovePeer.write(out, change.attribution().moveTarget());
        }
        return out.bytes();
    }

    public static LogEntry decode(Row row) {
        long sequence = ByteBuffer.wrap(row.key()).getLong(row.key().length - Long.BYTES);
        RowScanner in = new RowScanner(row.value(), VERSION);
        return new LogEntry(new LogPosition(sequence - 1, in.number()), new LogPosition(sequence, checksumOf(row.value())),
                in.longs(), new BlobChange(in.text(), kindOf(in.number()), in.text(), in.longs(), in.longs(),
                        in.hasMore() ? new Attribution(in.text(), MovePeer.read(in), MovePeer.read(in)) : null));
    }

    /** A value holds the checksum before it, so this one covers the whole log so far. */
    static int checksumOf(byte[] value) {
        CRC32C checksum = new CRC32C();
        checksum.update(value);
        return (int) checksum.getValue();
    }

    private static int codeOf(BlobChange.Kind kind) {
        return switch (kind) {
            case WRITTEN -> 1;
            case PROPERTIES -> 2;
            case INCOMPLETE -> 3;
            case DELETED -> 4;
        };
    }

    private static BlobChange.Kind kindOf(int code) {
        return switch (code) {
            case 1 -> BlobChange.Kind.WRITTEN;
            case 2 -> BlobChange.Kind.PROPERTIES;
            case 3 -> BlobChange.Kind.INCOMPLETE;
            case 4 -> BlobChange.Kind.DELETED;
            default -> throw new IllegalStateException("no kind of change has the code " + code);
        };
    }
}
