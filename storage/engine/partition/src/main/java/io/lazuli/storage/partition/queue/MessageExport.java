package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Reads a queue's partition in a checkpoint: first the messages of the visibility index, in its order, then those in line. A
 * cursor is the key of the next row in hexadecimal digits.
 */
public final class MessageExport {

    private static final int PAGE_MESSAGES = 1_000;
    private static final int PAGE_BYTES = 768 << 10;

    /** @param next empty after the last page */
    public record Page(List<ExportedMessage> messages, String next) {}

    private final RowStore frozen;
    private final PartitionId partition;

    public MessageExport(RowStore frozen, PartitionId partition) {
        this.frozen = frozen;
        this.partition = partition;
    }

    /** Empty unless the partition serves. One that is only copied to may have the copy of a try that was given up. */
    public CompletionStage<Optional<QueueClock>> clockIfServing() {
        RowsWanted wanted = new RowsWanted(Optional.empty(), List.of(QueueRows.headerKey(), QueueRows.progressKey()));
        return frozen.read(partition, wanted, ReadPoint.latest()).thenApply(read -> {
            Progress progress = Progress.of(read.values().getLast());
            return QueueHeader.of(read.values().getFirst()) == QueueHeader.LIVE
                    ? Optional.of(new QueueClock(progress.timeMillis(), progress.dateMillis()))
                    : Optional.empty();
        });
    }

    /** Blocks. The cursor of the first page is empty. */
    public Page page(String cursor) {
        byte[] from = cursor.isEmpty() ? QueueRows.leaseKey(progress().leaseFloorMillis(), 0) : HexFormat.of().parseHex(cursor);
        return QueueRows.isMessageKey(from) ? inLine(from) : leased(from);
    }

    private Page leased(byte[] from) {
        RowPage page = scan(RowRange.ascending(from, QueueRows.leasesEnd(), StoreLimits.MAX_READ_KEYS));
        List<Lease> leases = page.rows().stream().map(row -> Lease.of(row.key(), row.value())).toList();
        List<byte[]> keys = leases.stream().map(lease -> QueueRows.messageKey(lease.sequence())).toList();
        List<Optional<byte[]>> rows =
                Blocking.await(frozen.read(partition, new RowsWanted(Optional.empty(), keys), ReadPoint.latest())).values();
        List<ExportedMessage> messages = new ArrayList<>();
        long bytes = 0;
        for (Lease lease : leases) {
            if (messages.size() == rows.size() || bytes >= PAGE_BYTES) {
                return new Page(messages, cursorOf(lease.key()));
            }
            MessageRow row = new MessageRow(rows.get(messages.size()).orElseThrow(
                    () -> new IllegalStateException("a visibility row of " + partition + " without its message: " + lease)));
            bytes += row.bytes();
            messages.add(new ExportedMessage(
                    new MessageId(lease.sequence(), lease.tag()).text(), lease.receipt().text(), row.text(), row.error(),
                    row.insertedAtMillis(), expiryOf(row), OptionalLong.of(lease.visibleAtMillis()), lease.dequeueCount(), 0));
        }
        return new Page(messages, cursorOf(page.more() ? page.next() : QueueRows.messageKey(progress().headSequence())));
    }

    private Page inLine(byte[] from) {
        RowPage page = scan(new RowRange(from, QueueRows.messageKey(Long.MAX_VALUE), PAGE_MESSAGES, PAGE_BYTES, false));
        List<ExportedMessage> messages = new ArrayList<>();
        for (Row found : page.rows()) {
            MessageRow row = new MessageRow(found.value());
            if (!row.leased()) {
                messages.add(new ExportedMessage(
                        new MessageId(QueueRows.sequenceOfMessageKey(found.key()), row.tag()).text(),
                        new PopReceipt(row.insertedAtMillis(), row.nonce()).text(), row.text(), row.error(),
                        row.insertedAtMillis(), expiryOf(row), OptionalLong.empty(), 0, row.pausedMillis()));
            }
        }
        return new Page(messages, page.more() ? cursorOf(page.next()) : "");
    }

    private Progress progress() {
        return Progress.of(Blocking.await(frozen.get(partition, QueueRows.progressKey(), ReadPoint.latest())));
    }

    private RowPage scan(RowRange range) {
        return Blocking.await(frozen.scan(partition, range, ReadPoint.latest()));
    }

    private static OptionalLong expiryOf(MessageRow row) {
        return row.expiresAtMillis() == MessageRow.NEVER_EXPIRES_MILLIS
                ? OptionalLong.empty() : OptionalLong.of(row.expiresAtMillis());
    }

    private static String cursorOf(byte[] key) {
        return HexFormat.of().formatHex(key);
    }
}
