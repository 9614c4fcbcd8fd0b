package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fills a queue's partition that has no header yet, without its actor. Each call claims the partition, reads and commits once, so
 * it can be repeated on any node and writes nothing into a partition that is complete or destroyed. Blocks.
 *
 * <p>The queue goes on as if it had been paused: expiry moves by the pause, and its clock ({@link QueueClock}) stays behind the
 * date by the pause. So the visibility index keeps its keys, which pop receipts name.
 */
public final class MessageImport {

    /** Its head is the lowest number in line so far. */
    private static final Progress EMPTY = new Progress(1, Long.MAX_VALUE, 0, 0, 0, 0);

    private record Opened(Claim claim, Progress progress) {}

    private final RowStore store;
    private final PartitionId partition;
    private final long pauseMillis;

    /** @param pauseMillis from the backup to the restore */
    public MessageImport(RowStore store, PartitionId partition, long pauseMillis) {
        this.store = store;
        this.partition = partition;
        this.pauseMillis = pauseMillis;
    }

    /**
     * Adds those that are not there yet. False if the partition takes no more.
     *
     * @throws IllegalArgumentException if an id or a pop receipt is not one of this message
     */
    public boolean add(List<ExportedMessage> messages) {
        List<MessageId> ids = messages.stream().map(MessageImport::idOf).toList();
        Optional<Opened> opened = open();
        if (opened.isEmpty()) {
            return false;
        }
        Set<Long> present = present(ids, opened.get().claim);
        Progress before = opened.get().progress;
        long next = before.nextSequence();
        long head = before.headSequence();
        long count = before.messageCount();
        List<RowOp> ops = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            long sequence = ids.get(i).sequence();
            if (present.add(sequence)) {
                ops.addAll(rowsOf(ids.get(i), messages.get(i)));
                next = Math.max(next, sequence + 1);
                head = messages.get(i).visibleAtMillis().isEmpty() ? Math.min(head, sequence) : head;
                count++;
            }
        }
        ops.add(new RowOp.Put(QueueRows.progressKey(), new Progress(next, head, count, 0, 0, 0).value()));
        commit(opened.get().claim, ops);
        return true;
    }

    /** Makes the partition ready to serve, unless it is so or is destroyed. */
    public void complete(QueueClock atBackup) {
        open().ifPresent(opened -> {
            Progress filled = opened.progress;
            Progress progress = new Progress(filled.nextSequence(), Math.min(filled.headSequence(), filled.nextSequence()),
                    filled.messageCount(), 0, atBackup.timeMillis(), atBackup.dateMillis() + pauseMillis);
            commit(opened.claim, List.of(
                    new RowOp.Put(QueueRows.progressKey(), progress.value()),
                    new RowOp.Put(QueueRows.headerKey(), QueueHeader.LIVE.value())));
        });
    }

    private Optional<Opened> open() {
        Claim claim = Blocking.await(store.claim(partition));
        List<Optional<byte[]>> rows = read(List.of(QueueRows.headerKey(), QueueRows.progressKey()), claim);
        return QueueHeader.of(rows.getFirst()) == QueueHeader.ABSENT
                ? Optional.of(new Opened(claim, rows.getLast().isEmpty() ? EMPTY : Progress.of(rows.getLast())))
                : Optional.empty();
    }

    private Set<Long> present(List<MessageId> ids, Claim claim) {
        Set<Long> present = new HashSet<>();
        int done = 0;
        while (done < ids.size()) {
            List<byte[]> keys = ids.subList(done, Math.min(ids.size(), done + StoreLimits.MAX_READ_KEYS)).stream()
                    .map(id -> QueueRows.messageKey(id.sequence())).toList();
            for (Optional<byte[]> row : read(keys, claim)) {
                if (row.isPresent()) {
                    present.add(ids.get(done).sequence());
                }
                done++;
            }
        }
        return present;
    }

    private List<RowOp> rowsOf(MessageId id, ExportedMessage message) {
        long receiptMillis = message.visibleAtMillis().orElse(message.insertedAtMillis());
        PopReceipt receipt = PopReceipt.parse(message.popReceipt())
                .filter(parsed -> parsed.visibleAtMillis() == receiptMillis)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the pop receipt of message " + message.messageId() + " does not fit its times"));
        long expiresAtMillis = Math.min(
                message.expiresAtMillis().orElse(MessageRow.NEVER_EXPIRES_MILLIS) + pauseMillis, MessageRow.NEVER_EXPIRES_MILLIS);
        boolean leased = message.visibleAtMillis().isPresent();
        MessageRow row =
                MessageRow.of(leased, id.tag(), receipt.nonce(), message.insertedAtMillis(), expiresAtMillis, message.text())
                .withError(message.error());
        byte[] key = QueueRows.messageKey(id.sequence());
        if (!leased) {
            return List.of(new RowOp.Put(key, row.withPause(message.pausedMillis() + pauseMillis).value()));
        }
        Lease lease = Lease.first(id.sequence(), row, receiptMillis, message.dequeueCount(), receipt.nonce());
        return List.of(new RowOp.Put(key, row.value()), new RowOp.Put(lease.key(), lease.value()));
    }

    private static MessageId idOf(ExportedMessage message) {
        return MessageId.parse(message.messageId())
                .filter(id -> id.sequence() >= 1 && id.sequence() < Long.MAX_VALUE)
                .orElseThrow(() -> new IllegalArgumentException("'" + message.messageId() + "' is not the id of a message"));
    }

    private List<Optional<byte[]>> read(List<byte[]> keys, Claim claim) {
        return Blocking.await(store.read(partition, new RowsWanted(Optional.empty(), keys), claim.at())).values();
    }

    private void commit(Claim claim, List<RowOp> ops) {
        try {
            Blocking.await(store.commit(new RowBatch(partition, claim.epoch(), ops)));
        } catch (FencedException e) {
            throw new StoreUnavailableException("another call writes to " + partition, true);
        }
    }
}
