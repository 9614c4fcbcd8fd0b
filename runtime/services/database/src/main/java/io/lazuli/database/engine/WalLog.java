package io.lazuli.database.engine;

import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;

/** The WAL in a data directory as one row of bytes, which follows a history through its timelines. The methods block. */
public record WalLog(Path directory, History history) {

    public static final int SEGMENT_BYTES = WalReader.SEGMENT_BYTES;

    /** The bytes are not there any more, or are damaged. */
    public static final class LostException extends IOException {

        LostException(WalPosition position) {
            super("the WAL after " + position + " is gone or damaged");
        }
    }

    /**
     * Whole records with sound checksums.
     *
     * @param complete whether they are all that were asked for
     */
    public record Records(long endLsn, boolean complete, boolean hasCommit) {}

    /** Of a copy that is the primary of this timeline. */
    public static WalLog ofPrimary(Path copyDirectory, int timeline) throws IOException {
        Path wal = CopyFiles.walOf(copyDirectory);
        return new WalLog(wal,
                History.parse(timeline, Files.readString(wal.resolve(History.fileName(timeline)), StandardCharsets.ISO_8859_1)));
    }

    /** Checks the records from the end of one on. It stops after the record that makes them {@code enoughBytes} long. */
    public Records verify(long fromLsn, long toLsn, long enoughBytes) throws IOException {
        long end = fromLsn;
        boolean hasCommit = false;
        try (WalReader reader = reader()) {
            while (end < toLsn && end - fromLsn < enoughBytes) {
                long next = next(reader, end);
                if (next > toLsn) {
                    return new Records(end, true, hasCommit);
                }
                end = next;
                hasCommit |= reader.commitMicros().isPresent();
            }
        }
        return new Records(end, end >= toLsn, hasCommit);
    }

    /**
     * Where the first commit begins that is too late, else {@code toLsn}. Both LSNs are ends of records. It needs no WAL before
     * the page of {@code fromLsn}, and is only for files that no server has recycled.
     *
     * @param latestMicros since 1970, for the commit that ends at an LSN
     */
    public long endAt(LongUnaryOperator latestMicros, long fromLsn, long toLsn) throws IOException {
        long end = fromLsn;
        try (WalReader reader = reader()) {
            reader.trust(fromLsn);
            while (end < toLsn) {
                long next = next(reader, end);
                if (reader.commitMicros().isPresent() && reader.commitMicros().getAsLong() > latestMicros.applyAsLong(next)) {
                    break;
                }
                end = next;
            }
        }
        return end;
    }

    /** Within one segment. */
    public byte[] read(long lsn, int lengthBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file(lsn))) {
            in.skipNBytes(lsn % SEGMENT_BYTES);
            byte[] bytes = new byte[lengthBytes];
            // The server renames a segment before it writes to it again.
            if (in.readNBytes(bytes, 0, lengthBytes) < lengthBytes || Files.notExists(file(lsn))) {
                throw new LostException(history.positionAt(lsn));
            }
            return bytes;
        } catch (NoSuchFileException recycled) {
            throw new LostException(history.positionAt(lsn));
        }
    }

    /** Within one segment. It is not synced. */
    public void write(long lsn, byte[] bytes) throws IOException {
        try (RandomAccessFile segment = new RandomAccessFile(file(lsn).toFile(), "rw")) {
            segment.setLength(SEGMENT_BYTES);
            segment.seek(lsn % SEGMENT_BYTES);
            segment.write(bytes);
        }
    }

    /** Erases all that follows the end of a record, and returns the history of what is left. */
    History cut(long endLsn) throws IOException {
        long lastLsn = endLsn - 1;
        for (long later = lastLsn + SEGMENT_BYTES; Files.exists(file(later)); later += SEGMENT_BYTES) {
            Files.delete(file(later));
        }
        WalLog left = new WalLog(directory, history.endingAt(endLsn));
        try (RandomAccessFile segment = new RandomAccessFile(Files.move(file(lastLsn), left.file(lastLsn)).toFile(), "rw")) {
            segment.setLength(lastLsn % SEGMENT_BYTES + 1);
            segment.setLength(SEGMENT_BYTES);
        }
        Files.writeString(directory.resolve(History.fileName(left.history.timeline())), left.history.text());
        return left.history;
    }

    private long next(WalReader reader, long lsn) throws IOException {
        return reader.next(lsn).orElseThrow(() -> new LostException(history.positionAt(lsn)));
    }

    private WalReader reader() {
        return new WalReader(directory, history::timelineOfFile);
    }

    Path file(long lsn) {
        return WalReader.file(directory, history.timelineOfFile(lsn), lsn);
    }
}
