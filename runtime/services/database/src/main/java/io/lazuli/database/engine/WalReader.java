package io.lazuli.database.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongToIntFunction;
import java.util.zip.CRC32C;

/**
 * Finds whole records in WAL files. It knows only the frames of pages and records, and the time of a commit, as PostgreSQL's
 * {@code xlog_internal.h}, {@code xlogrecord.h} and {@code xact.h} define them.
 */
final class WalReader implements AutoCloseable {

    static final int SEGMENT_BYTES = 16 << 20;
    static final int PAGE_BYTES = 8192;

    private static final int PAGE_HEADER_BYTES = 24;
    private static final int FIRST_PAGE_HEADER_BYTES = 40;
    private static final int PAGE_ADDRESS_OFFSET = 8;
    private static final int PAGE_REMAINDER_OFFSET = 16;
    private static final int RECORD_HEADER_BYTES = 24;
    private static final int PREVIOUS_OFFSET = 8;
    private static final int INFO_OFFSET = 16;
    private static final int MANAGER_OFFSET = 17;
    private static final int CRC_OFFSET = 20;
    private static final int ALIGNMENT_BYTES = 8;
    private static final int KIND_MASK = 0xF0;
    private static final int SEGMENT_SWITCH = 0x40;
    private static final int END_OF_RECOVERY = 0x90;
    private static final int TRANSACTION_MANAGER = 1;
    private static final int TRANSACTION_KIND_MASK = 0x70;
    private static final int COMMIT_PREPARED = 0x30;
    /** The headers that can precede the data of a commit, by their ids, with their lengths. One of the last two ends them. */
    private static final Map<Integer, Integer> COMMIT_HEADER_BYTES = Map.of(252, 4, 253, 2, 254, 4, 255, 1);
    private static final int FIRST_DATA_ID = 254;
    /** Enough for those headers and the time, with which the data begin. */
    private static final int COMMIT_PREFIX_BYTES = 24;
    /** PostgreSQL counts from the year 2000. */
    private static final long EPOCH_MICROS = 946_684_800_000_000L;

    private record Frame(long startLsn, long previousLsn, long endLsn, boolean beginsTimeline, OptionalLong commitMicros) {}

    private final Path directory;
    private final LongToIntFunction timelineOfFile;
    private final ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES).order(ByteOrder.nativeOrder());
    private long pageLsn = -1;
    private boolean pageIsValid;
    private FileChannel segment;
    /** What {@link #next} has found last; null before that. */
    private Frame last;
    private long trustedStartLsn = -1;

    /** Reads the files of one timeline. */
    WalReader(Path directory, int timeline) {
        this(directory, lsn -> timeline);
    }

    WalReader(Path directory, LongToIntFunction timelineOfFile) {
        this.directory = directory;
        this.timelineOfFile = timelineOfFile;
    }

    /** The name of a segment's file, without the timeline before it. */
    static String segmentName(long lsn) {
        return "%08X%08X".formatted(lsn >>> Integer.SIZE, Integer.toUnsignedLong((int) lsn) / SEGMENT_BYTES);
    }

    static String fileName(int timeline, long lsn) {
        return "%08X".formatted(timeline) + segmentName(lsn);
    }

    Path file(long lsn) {
        return file(directory, timelineOfFile.applyAsInt(lsn), lsn);
    }

    static Path file(Path directory, int timeline, long lsn) {
        return directory.resolve(fileName(timeline, lsn));
    }

    /** Takes the record that follows this end without a look at the one before it. */
    void trust(long endLsn) {
        trustedStartLsn = skipPageHeader(endLsn);
    }

    /** The end of the record that follows the end of another one; empty if no whole record follows. */
    OptionalLong next(long lsn) throws IOException {
        long start = skipPageHeader(lsn);
        Optional<Frame> frame = read(start);
        if (frame.isEmpty() || (start != trustedStartLsn && !belongsAt(frame.get(), start))) {
            return OptionalLong.empty();
        }
        last = frame.get();
        return OptionalLong.of(last.endLsn());
    }

    /** If {@link #next} has just found a commit: its time by the clock of its server, in microseconds since 1970. */
    OptionalLong commitMicros() {
        return last.commitMicros();
    }

    /** The end of the last whole record from here on. */
    long end(long fromLsn) throws IOException {
        long end = fromLsn;
        for (OptionalLong next = next(end); next.isPresent(); next = next(end)) {
            end = next.getAsLong();
        }
        return end;
    }

    /** Whether a partial record follows the end, whose missing part lies in a later segment. */
    boolean isTornAcrossSegments(long endLsn) throws IOException {
        return read(skipPageHeader(endLsn)).isEmpty() && pageLsn / SEGMENT_BYTES > endLsn / SEGMENT_BYTES;
    }

    /** Clears the length of the partial record that follows the end. */
    void eraseTornRecord(long endLsn) throws IOException {
        try (FileChannel file = FileChannel.open(file(endLsn), StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            file.write(ByteBuffer.allocate(Integer.BYTES), skipPageHeader(endLsn) % SEGMENT_BYTES);
            file.force(false);
        }
    }

    /**
     * Old records with valid checksums can lie behind the end, in a recycled file or one that pg_rewind has copied. So a record
     * must point back to the one that ends at its start. If that cannot be read, it must be near, unless it lies in the files of
     * the parent timeline.
     */
    private boolean belongsAt(Frame frame, long start) throws IOException {
        if (last != null && skipPageHeader(last.endLsn()) == start) {
            return frame.previousLsn() == last.startLsn();
        }
        Optional<Frame> previous = read(frame.previousLsn());
        if (previous.isPresent()) {
            return skipPageHeader(previous.get().endLsn()) == start;
        }
        return start - frame.previousLsn() <= SEGMENT_BYTES || (frame.beginsTimeline() && isFirstOfItsSegment(start));
    }

    private boolean isFirstOfItsSegment(long start) throws IOException {
        for (long lsn = start - start % SEGMENT_BYTES; lsn < start && load(lsn); lsn += PAGE_BYTES) {
            long first = roundUp(skipPageHeader(lsn) + page.getInt(PAGE_REMAINDER_OFFSET), ALIGNMENT_BYTES);
            if (first < lsn + PAGE_BYTES) {
                return first == start;
            }
        }
        // The start of the segment is damaged, so nothing speaks against the record.
        return true;
    }

    private Optional<Frame> read(long start) throws IOException {
        int remaining = load(start) ? page.getInt((int) (start % PAGE_BYTES)) : 0;
        if (remaining < RECORD_HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer header = ByteBuffer.allocate(RECORD_HEADER_BYTES).order(ByteOrder.nativeOrder());
        ByteBuffer prefix = ByteBuffer.allocate(COMMIT_PREFIX_BYTES).order(ByteOrder.nativeOrder());
        CRC32C crc = new CRC32C();
        long lsn = start;
        while (remaining > 0) {
            if (lsn % PAGE_BYTES == 0 && (!load(lsn) || page.getInt(PAGE_REMAINDER_OFFSET) != remaining)) {
                return Optional.empty();
            }
            lsn = skipPageHeader(lsn);
            int offset = (int) (lsn % PAGE_BYTES);
            int bytes = Math.min(remaining, PAGE_BYTES - offset);
            int headerBytes = Math.min(bytes, header.remaining());
            header.put(page.slice(offset, headerBytes));
            prefix.put(page.slice(offset + headerBytes, Math.min(bytes - headerBytes, prefix.remaining())));
            crc.update(page.slice(offset + headerBytes, bytes - headerBytes));
            lsn += bytes;
            remaining -= bytes;
        }
        crc.update(header.slice(0, CRC_OFFSET));
        if ((int) crc.getValue() != header.getInt(CRC_OFFSET)) {
            return Optional.empty();
        }
        int kind = header.get(MANAGER_OFFSET) == 0 ? header.get(INFO_OFFSET) & KIND_MASK : -1;
        long unit = kind == SEGMENT_SWITCH ? SEGMENT_BYTES : ALIGNMENT_BYTES;
        return Optional.of(new Frame(start, header.getLong(PREVIOUS_OFFSET), roundUp(lsn, unit), kind == END_OF_RECOVERY,
                timeOfCommit(header, prefix.rewind())));
    }

    private static OptionalLong timeOfCommit(ByteBuffer header, ByteBuffer prefix) throws IOException {
        int kind = header.get(INFO_OFFSET) & TRANSACTION_KIND_MASK;
        if (header.get(MANAGER_OFFSET) != TRANSACTION_MANAGER || (kind != 0 && kind != COMMIT_PREPARED)) {
            return OptionalLong.empty();
        }
        for (int id = 0; id < FIRST_DATA_ID; prefix.position(prefix.position() + COMMIT_HEADER_BYTES.get(id))) {
            id = Byte.toUnsignedInt(prefix.get());
            if (!COMMIT_HEADER_BYTES.containsKey(id)) {
                throw new IOException("a commit in the WAL has a form that this version of Lazuli does not know");
            }
        }
        return OptionalLong.of(prefix.getLong() + EPOCH_MICROS);
    }

    private static long roundUp(long lsn, long unitBytes) {
        return Math.ceilDiv(lsn, unitBytes) * unitBytes;
    }

    private static long skipPageHeader(long lsn) {
        if (lsn % PAGE_BYTES != 0) {
            return lsn;
        }
        return lsn + (lsn % SEGMENT_BYTES == 0 ? FIRST_PAGE_HEADER_BYTES : PAGE_HEADER_BYTES);
    }

    /** False if the page of this LSN was never written. */
    private boolean load(long lsn) throws IOException {
        long wanted = lsn - lsn % PAGE_BYTES;
        if (wanted != pageLsn) {
            if (wanted / SEGMENT_BYTES != pageLsn / SEGMENT_BYTES) {
                close();
            }
            pageLsn = wanted;
            try {
                segment = segment == null ? FileChannel.open(file(lsn)) : segment;
                pageIsValid = segment.read(page.clear(), wanted % SEGMENT_BYTES) == PAGE_BYTES
                        && page.getLong(PAGE_ADDRESS_OFFSET) == wanted;
            } catch (NoSuchFileException beyondTheEnd) {
                pageIsValid = false;
            }
        }
        return pageIsValid;
    }

    @Override
    public void close() throws IOException {
        if (segment != null) {
            segment.close();
            segment = null;
        }
    }
}
