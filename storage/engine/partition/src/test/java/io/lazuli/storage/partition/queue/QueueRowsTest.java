package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.GoldenFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stored format of queues: a change that breaks this makes existing queues unreadable. */
class QueueRowsTest {

    private static final byte[] TEXT = "héllo".getBytes(StandardCharsets.UTF_8);
    private static final MessageRow MESSAGE = MessageRow.of(true, 0x1122334455667788L, -2, 1_700_000_000_000L,
            MessageRow.NEVER_EXPIRES_MILLIS, TEXT);
    private static final Lease LEASE = new Lease(7, 1_700_000_030_000L, 3, 0x1122334455667788L, -3, 1_700_000_000_000L,
            MessageRow.NEVER_EXPIRES_MILLIS);
    private static final Progress PROGRESS = new Progress(9, 8, 5, 1_700_000_020_000L, 1_700_000_000_001L, 1_700_000_000_001L);
    private static final Progress PROGRESS_WITH_DATE =
            new Progress(9, 8, 5, 1_700_000_020_000L, 1_700_000_000_001L, 1_690_000_000_000L);

    private static final QueueAnswers ANSWERS = new QueueAnswers();
    private static final QueueReply ENQUEUED = new QueueReply.Enqueued(new QueueService.EnqueuedMessage(
            new MessageId(7, -2).text(), new PopReceipt(1_700_000_000_000L, -3).text(), 1, 2, 3));
    private static final QueueReply REFUSED = new QueueReply.Refused(StorageErrorCode.MESSAGE_NOT_FOUND);
    private static final QueueReply UPDATED =
            new QueueReply.Updated(new QueueService.UpdatedMessage(new PopReceipt(1_700_000_000_000L, -3).text(), 4));

    @Test
    void rowsAreStoredAsEver() {
        new GoldenFile("queue-rows.txt")
                .add("paused message", MessageRow.of(false, 1, 2, 3, 4, new byte[] {5}).withError("e").withPause(6).value())
                .add("header key", QueueRows.headerKey())
                .add("header live", QueueHeader.LIVE.value())
                .add("header destroyed", QueueHeader.DESTROYED.value())
                .add("progress key", QueueRows.progressKey())
                .add("progress", PROGRESS.value())
                .add("message key", QueueRows.messageKey(7))
                .add("message", MESSAGE.value())
                .add("lease key", LEASE.key())
                .add("lease", LEASE.value())
                .add("progress with date", PROGRESS_WITH_DATE.value())
                .add("answer done", ANSWERS.encode(new QueueReply.Done()))
                .add("answer enqueued", ANSWERS.encode(ENQUEUED))
                .add("answer updated", ANSWERS.encode(UPDATED))
                .add("answer messages", ANSWERS.encode(new QueueReply.Messages(List.of())))
                .add("answer refused", ANSWERS.encode(REFUSED))
                .add("header importing", QueueHeader.IMPORTING.value())
                .add("refused hand-over key", QueueRows.refusedKey())
                .add("refused hand-over", QueueRows.refusedValue(17))
                .add("message with error", MESSAGE.withError("bad").value())
                .check();
    }

    @Test
    void anErrorStaysApartFromTheText() {
        MessageRow row = new MessageRow(MESSAGE.withError("böse").asLeased().value());
        assertArrayEquals(MESSAGE.text(), row.text());
        assertEquals(List.of("", "böse"), List.of(MESSAGE.error(), row.error()));
    }

    @Test
    void rowsAreReadAsTheyWereWritten() {
        assertEquals(QueueHeader.LIVE, QueueHeader.of(Optional.of(QueueHeader.LIVE.value())));
        assertEquals(QueueHeader.DESTROYED, QueueHeader.of(Optional.of(QueueHeader.DESTROYED.value())));
        assertEquals(QueueHeader.IMPORTING, QueueHeader.of(Optional.of(QueueHeader.IMPORTING.value())));
        assertEquals(QueueHeader.ABSENT, QueueHeader.of(Optional.empty()));
        assertEquals(17, QueueRows.refusedOf(QueueRows.refusedValue(17)));
        assertEquals(PROGRESS, Progress.of(Optional.of(PROGRESS.value())));
        assertEquals(PROGRESS_WITH_DATE, Progress.of(Optional.of(PROGRESS_WITH_DATE.value())));
        assertEquals(LEASE, Lease.of(LEASE.key(), LEASE.value()));
        assertEquals(7, QueueRows.sequenceOfMessageKey(QueueRows.messageKey(7)));
        assertEquals("héllo", new String(MESSAGE.text(), StandardCharsets.UTF_8));
        assertEquals(-2, MESSAGE.nonce());
        for (QueueReply answer : List.of(new QueueReply.Done(), ENQUEUED, UPDATED, REFUSED, new QueueReply.Messages(List.of()))) {
            assertEquals(answer, ANSWERS.decode(ANSWERS.encode(answer)));
        }
    }

    @Test
    void anAnswerThatPassesIsNotKept() {
        assertNull(ANSWERS.encode(new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true)));
    }

    @Test
    void rowsOfAnotherVersionOrCutShortAreRefused() {
        byte[] newer = PROGRESS.value();
        newer[0] = 2;
        assertThrows(IllegalStateException.class, () -> Progress.of(Optional.of(newer)));
        assertThrows(IllegalStateException.class, () -> Lease.of(LEASE.key(), Arrays.copyOf(LEASE.value(), 36)));
        assertThrows(IllegalStateException.class, () -> new MessageRow(new byte[] {1}));
    }

    @Test
    void keysAreInTheOrderOfTheirNumbers() {
        assertEquals(-1, Integer.signum(Arrays.compareUnsigned(QueueRows.messageKey(255), QueueRows.messageKey(256))));
        assertEquals(-1, Integer.signum(Arrays.compareUnsigned(QueueRows.leaseKey(255, 9), QueueRows.leaseKey(256, 1))));
        assertEquals(-1, Integer.signum(Arrays.compareUnsigned(QueueRows.leaseKey(Long.MAX_VALUE, 1), QueueRows.leasesEnd())));
    }
}
