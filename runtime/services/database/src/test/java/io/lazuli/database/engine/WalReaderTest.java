package io.lazuli.database.engine;

import static io.lazuli.database.engine.WalReader.PAGE_BYTES;
import static io.lazuli.database.engine.WalReader.SEGMENT_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The logs are made by hand here. {@link ReplicationTest} reads those of real servers. */
class WalReaderTest {

    private static final long FIRST_LSN = 5L * SEGMENT_BYTES;
    private static final int ROUNDS = 50;
    private static final int MAX_RECORDS = 20;
    private static final int MAX_BODY_BYTES = 2 * PAGE_BYTES;
    private static final int NO_OPERATION = 0x20;
    private static final int END_OF_RECOVERY = 0x90;

    @TempDir
    Path directory;
    private Random random;
    private ByteBuffer segment;
    private long lastStartLsn;

    @BeforeEach
    void seed() {
        random = new Random(TestSeed.get());
    }

    @Test
    void aLogEndsBeforeItsFirstDamagedRecord() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            long before = randomLog();
            assertEndsAt(append(lastStartLsn, NO_OPERATION));
            int offset = (int) (lastStartLsn - FIRST_LSN) + random.nextInt(Long.BYTES);
            segment.put(offset, (byte) (segment.get(offset) ^ (1 << random.nextInt(Byte.SIZE))));
            assertEndsAt(before);
        }
    }

    /** A promotion fills the rest of its segment with an earlier page, and pg_rewind copies that. */
    @Test
    void aStaleRecordWithAValidChecksumDoesNotContinueTheLog() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            randomLog();
            long earlierLsn = lastStartLsn;
            long end = append(lastStartLsn, NO_OPERATION);
            append(earlierLsn, round % 2 == 0 ? NO_OPERATION : END_OF_RECOVERY);
            assertEndsAt(end);
        }
    }

    @Test
    void aRecordFromARecycledFileDoesNotContinueTheLog() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            long end = randomLog();
            append(lastStartLsn - SEGMENT_BYTES, round % 2 == 0 ? NO_OPERATION : END_OF_RECOVERY);
            assertEndsAt(end);
        }
    }

    @Test
    void aTimelineMayBeginAfterARecordThatSpansSegmentsOfItsParent() throws IOException {
        emptySegment();
        assertEndsAt(append(FIRST_LSN - 2L * SEGMENT_BYTES, END_OF_RECOVERY));
    }

    @Test
    void theSearchForTheEndOfARestoreNeedsNoEarlierSegment() throws IOException {
        emptySegment();
        long end = append(FIRST_LSN - 2L * SEGMENT_BYTES, NO_OPERATION);
        WalLog wal = new WalLog(directory, History.parse(1, ""));
        wal.write(FIRST_LSN, segment.array());
        assertEquals(end, wal.endAt(lsn -> 0, FIRST_LSN, end));
    }

    private void assertEndsAt(long end) throws IOException {
        try (WalReader fromStart = new WalReader(directory, 1); WalReader fromEnd = new WalReader(directory, 1)) {
            Files.write(fromStart.file(FIRST_LSN), segment.array());
            assertEquals(end, fromStart.end(FIRST_LSN));
            assertEquals(OptionalLong.empty(), fromEnd.next(end));
        }
    }

    private void emptySegment() {
        segment = ByteBuffer.allocate((MAX_RECORDS + 4) * MAX_BODY_BYTES).order(ByteOrder.nativeOrder());
    }

    private long randomLog() {
        emptySegment();
        long end = append(FIRST_LSN - PAGE_BYTES / 2, NO_OPERATION);
        for (int left = random.nextInt(MAX_RECORDS); left > 0; left--) {
            end = append(lastStartLsn, NO_OPERATION);
        }
        return end;
    }

    /** Returns the end of the new record. */
    private long append(long previousLsn, int kind) {
        ByteBuffer bytes = newRecord(previousLsn, kind);
        beginPageIfDue(0);
        lastStartLsn = FIRST_LSN + segment.position();
        while (bytes.hasRemaining()) {
            beginPageIfDue(bytes.remaining());
            segment.put(bytes.get());
        }
        return FIRST_LSN + segment.position(Math.ceilDiv(segment.position(), Long.BYTES) * Long.BYTES).position();
    }

    private ByteBuffer newRecord(long previousLsn, int kind) {
        byte[] body = new byte[random.nextInt(random.nextBoolean() ? 100 : MAX_BODY_BYTES)];
        random.nextBytes(body);
        ByteBuffer bytes = ByteBuffer.allocate(24 + body.length).order(ByteOrder.nativeOrder());
        bytes.putInt(bytes.capacity()).putInt(0).putLong(previousLsn).put((byte) kind).put(new byte[3]);
        CRC32C crc = new CRC32C();
        crc.update(body);
        crc.update(bytes.array(), 0, bytes.position());
        return bytes.putInt((int) crc.getValue()).put(body).flip();
    }

    private void beginPageIfDue(int remainderBytes) {
        int offset = segment.position();
        if (offset % PAGE_BYTES == 0) {
            segment.putLong(0).putLong(FIRST_LSN + offset).putInt(remainderBytes).position(offset + (offset == 0 ? 40 : 24));
        }
    }
}
