package io.lazuli.storage.partition.blob;

import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.RowOp;
import java.util.List;

/**
 * What is known of one change log as a whole. A head is never removed.
 *
 * @param id a random number, so a container that is restored or created again has other logs
 * @param trimmed behind the last entry that was removed
 * @param last behind the last entry that was written
 */
public record LogHead(String anchor, long id, LogPosition trimmed, LogPosition last) {

    private static final byte VERSION = 1;

    public static LogHead empty(String anchor, long id) {
        LogPosition start = new LogPosition(0, Long.hashCode(id));
        return new LogHead(anchor, id, start, start);
    }

    public boolean hasEntries() {
        return trimmed.sequence() < last.sequence();
    }

    /** The rows that add a change to the log. */
    public List<RowOp> append(long ticks, BlobChange change) {
        byte[] entry = LogEntry.encode(last.checksum(), ticks, change);
        LogPosition behind = new LogPosition(last.sequence() + 1, LogEntry.checksumOf(entry));
        return List.of(
                new RowOp.Put(ChangeRows.entryKey(anchor, behind.sequence()), entry),
                new LogHead(anchor, id, trimmed, behind).put());
    }

    /** The changes of rows that remove all entries up to a position; none if the log does not have that entry. */
    public List<RowOp> trim(LogPosition through) {
        if (through.sequence() <= trimmed.sequence() || through.sequence() > last.sequence()) {
            return List.of();
        }
        return List.of(
                new RowOp.DeleteRange(
                        ChangeRows.entryKey(anchor, trimmed.sequence() + 1), ChangeRows.entryKey(anchor, through.sequence() + 1)),
                new LogHead(anchor, id, through, last).put());
    }

    public RowOp.Put put() {
        return new RowOp.Put(ChangeRows.headKey(anchor), new RowWriter(VERSION).longs(id)
                .longs(trimmed.sequence()).number(trimmed.checksum()).longs(last.sequence()).number(last.checksum()).bytes());
    }

    public static LogHead decode(byte[] key, byte[] value) {
        RowScanner in = new RowScanner(value, VERSION);
        return new LogHead(BlobRows.nameOf(key), in.longs(),
                new LogPosition(in.longs(), in.number()), new LogPosition(in.longs(), in.number()));
    }
}
