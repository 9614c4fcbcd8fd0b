package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.Decision.Answer;
import io.lazuli.storage.partition.queue.Decision.AwaitRows;
import io.lazuli.storage.partition.queue.Lease.LeaseKey;
import io.lazuli.storage.partition.queue.QueueService.EnqueuedMessage;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.storage.partition.queue.QueueService.UpdatedMessage;
import io.lazuli.storage.partition.writer.OpenBatch;
import io.lazuli.storage.partition.writer.SealedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * One queue: decides requests and says which rows change. Knows no actor, no store and no clock; the order of {@link QueueTime}
 * must never run back, dates may. What is decided joins the batch being collected ({@link #seal}); later decisions build on it before it is
 * durable, which is safe because the batches of one partition are applied in order and no answer is given before its
 * batch is durable.
 *
 * <p>A message is <em>fresh</em> until it is received, updated or if it was put with a delay; fresh ones stand in line by
 * their number, which is also the order of their insertion times. All others have a {@link Lease}. The next message is the
 * earlier of the first fresh one and the first lease that is due. Memory is bounded by {@link QueueLimits}, whatever the
 * length of the queue; what is missing is read through {@link QueueReads}.
 */
final class QueueState {

    private final LongSupplier random;
    private final QueueReads reads;
    private final FreshWindow fresh;
    private final LeaseWindow leases;
    private final OpenBatch changes = new OpenBatch();
    private QueueHeader header;
    private long messageCount;
    private QueueTime time;
    private boolean timeToNote;
    /** By this owner, see {@link #stay}; what former ones have refused is in the rows. */
    private long refusedNumber;

    /** @param random unpredictable numbers for ids and receipts */
    QueueState(QueueLimits limits, LongSupplier random, QueueHeader header, Progress progress) {
        this.random = random;
        this.header = header;
        this.messageCount = progress.messageCount();
        this.time = new QueueTime(progress.timeMillis(), progress.dateMillis(), 0, 0);
        this.fresh = new FreshWindow(limits.windowMessages(), limits.windowBytes(), progress.headSequence());
        this.leases = new LeaseWindow(limits.leaseWindow(), new LeaseKey(progress.leaseFloorMillis(), 0));
        this.reads = new QueueReads(limits, fresh, leases, progress);
    }

    Decision initialize() {
        if (header == QueueHeader.DESTROYED) {
            return moved();
        }
        if (header != QueueHeader.LIVE) {
            header = QueueHeader.LIVE;
            changes.put(QueueRows.headerKey(), header.value());
        }
        return done();
    }

    Decision destroy() {
        if (header != QueueHeader.DESTROYED) {
            removeAll();
            changes.deleteRange(QueueRows.CALLS.removal());
            changes.delete(QueueRows.refusedKey());
            header = QueueHeader.DESTROYED;
            changes.put(QueueRows.headerKey(), header.value());
        }
        return done();
    }

    /** @param targetNumber of the partition that is to have everything */
    Decision handOver(long targetNumber) {
        return switch (header) {
            case LIVE -> targetNumber <= refusedNumber ? stay(targetNumber) : Decision.Move.MOVE;
            case DESTROYED -> done();
            case ABSENT, IMPORTING -> notServing();
        };
    }

    /**
     * The queue is never handed over to the partition of that number, nor to an earlier one.
     *
     * @param number not below what former owners have refused
     */
    Decision stay(long number) {
        if (number > refusedNumber) {
            refusedNumber = number;
            changes.put(QueueRows.refusedKey(), QueueRows.refusedValue(number));
        }
        return new Answer(new QueueReply.Stays());
    }

    Decision put(MessageDraft draft, QueueTime now) {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        time = now;
        long sequence = reads.takeSequence();
        boolean delayed = draft.visibilityTimeoutMillis() > 0;
        MessageRow row = MessageRow.of(delayed, random.getAsLong(), random.getAsLong(), now.dateMillis(),
                expiryOf(draft.timeToLiveMillis(), now.dateMillis()), draft.text()).withError(draft.error());
        long receiptMillis = now.dateMillis();
        changes.put(QueueRows.messageKey(sequence), row.value());
        reads.messageWritten(sequence, row);
        if (delayed) {
            receiptMillis = now.orderMillis() + draft.visibilityTimeoutMillis();
            grant(Lease.first(sequence, row, receiptMillis, 0, row.nonce()));
        } else {
            fresh.offer(sequence, row);
        }
        messageCount++;
        return new Answer(new QueueReply.Enqueued(new EnqueuedMessage(
                new MessageId(sequence, row.tag()).text(), new PopReceipt(receiptMillis, row.nonce()).text(),
                now.dateMillis(), row.expiresAtMillis(), now.dateMillis() + draft.visibilityTimeoutMillis())));
    }

    Decision receive(int count, long visibilityTimeoutMillis, QueueTime now) {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        time = now;
        Optional<List<Visible>> next = nextVisible(count, now);
        if (next.isEmpty()) {
            return AwaitRows.AWAIT_ROWS;
        }
        List<QueueMessage> messages = new ArrayList<>(next.get().size());
        for (Visible message : next.get()) {
            int dequeueCount = 1 + (message.lease == null ? 0 : message.lease.dequeueCount());
            Lease lease = relet(message.sequence, message.row, message.lease, now.orderMillis() + visibilityTimeoutMillis, dequeueCount);
            messages.add(new QueueMessage(
                    new MessageId(lease.sequence(), lease.tag()).text(), lease.receipt().text(), lease.insertedAtMillis(),
                    lease.expiresAtMillis(), now.dateOf(lease.visibleAtMillis()), dequeueCount, message.row.text(),
                    message.row.error()));
        }
        return new Answer(new QueueReply.Messages(messages));
    }

    Decision peek(int count, QueueTime now) {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        time = now;
        Optional<List<Visible>> next = nextVisible(count, now);
        if (next.isEmpty()) {
            return AwaitRows.AWAIT_ROWS;
        }
        List<QueueMessage> messages = new ArrayList<>(next.get().size());
        for (Visible message : next.get()) {
            int dequeueCount = message.lease == null ? 0 : message.lease.dequeueCount();
            messages.add(new QueueMessage(
                    new MessageId(message.sequence, message.row.tag()).text(), "", message.row.insertedAtMillis(),
                    message.row.expiresAtMillis(), 0, dequeueCount, message.row.text(), message.row.error()));
        }
        return new Answer(new QueueReply.Messages(messages));
    }

    /**
     * Refuses a time-out that ends after the message's own end. Source: "Update Message", {@code visibilitytimeout}.
     *
     * @param text null keeps it
     * @param found null, or what the {@link Decision.LookUp} that this request was answered with has found just now
     */
    Decision update(String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis, boolean release,
            RowRead.Rows.Found found, QueueTime now) {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        time = now;
        Target target = reads.find(messageId, popReceipt, found, now);
        return switch (target) {
            case Target.Refused refused -> refused(refused.error());
            case Target.Unknown unknown -> new Decision.LookUp(unknown.read());
            case Target.Leased leased -> {
                Lease former = leased.lease();
                if (former.expiresAtMillis() < now.dateMillis() + visibilityTimeoutMillis) {
                    yield refused(StorageErrorCode.OUT_OF_RANGE_QUERY_PARAMETER_VALUE);
                }
                if (text != null) {
                    rewrite(former.sequence(), MessageRow.of(true, former.tag(), former.nonce(), former.insertedAtMillis(),
                            former.expiresAtMillis(), text));
                }
                int dequeueCount = Math.max(0, former.dequeueCount() - (release ? 1 : 0));
                yield updated(relet(former.sequence(), null, former, now.orderMillis() + visibilityTimeoutMillis, dequeueCount), now);
            }
            case Target.Fresh message -> {
                MessageRow former = message.row();
                if (former.expiresAtMillis() < now.dateMillis() + visibilityTimeoutMillis) {
                    yield refused(StorageErrorCode.OUT_OF_RANGE_QUERY_PARAMETER_VALUE);
                }
                MessageRow row = text == null ? former.asLeased() : MessageRow.of(
                        true, former.tag(), former.nonce(), former.insertedAtMillis(), former.expiresAtMillis(), text);
                rewrite(message.sequence(), row);
                yield updated(relet(message.sequence(), row, null, now.orderMillis() + visibilityTimeoutMillis, 0), now);
            }
        };
    }

    /** @param found as for {@link #update} */
    Decision delete(String messageId, String popReceipt, RowRead.Rows.Found found, QueueTime now) {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        time = now;
        Target target = reads.find(messageId, popReceipt, found, now);
        return switch (target) {
            case Target.Refused refused -> refused(refused.error());
            case Target.Unknown unknown -> new Decision.LookUp(unknown.read());
            case Target.Leased leased -> {
                remove(leased.lease().sequence(), leased.lease());
                yield done();
            }
            case Target.Fresh message -> {
                remove(message.sequence(), null);
                yield done();
            }
        };
    }

    Decision clear() {
        if (header != QueueHeader.LIVE) {
            return notServing();
        }
        removeAll();
        return done();
    }

    /** Whether it has all rows of a queue and waits for its account's word to serve. */
    boolean isImporting() {
        return header == QueueHeader.IMPORTING;
    }

    /** Exact as of the batch being collected; expired messages count until they are purged. */
    Decision count() {
        return header == QueueHeader.LIVE ? new Answer(new QueueReply.Counted(messageCount)) : notServing();
    }

    /** The next read to begin, empty when all that are wanted are under way. */
    Optional<RowRead> nextRead(QueueTime now) {
        return reads.next(now);
    }

    /** A page of the slow search for expired messages, if it is time for one. */
    Optional<RowRead> nextSweep(QueueTime now) {
        return header == QueueHeader.LIVE ? reads.nextSweep(now) : Optional.empty();
    }

    /** Whether the end of a read may yet change rows, though nobody asks for anything. */
    boolean isSweeping() {
        return reads.isSweeping();
    }

    /** Takes what a read has found. What a {@link RowRead.LookUp} has found goes to its request, at once. */
    void loaded(RowRead read, RowRead.Rows rows, QueueTime now) {
        reads.ended(read);
        switch (rows) {
            case RowRead.Rows.Page page when reads.isSweep(read) -> {
                time = now;
                for (QueueReads.Expired expired : reads.swept(read, page.page(), now)) {
                    remove(expired.sequence(), expired.lease());
                }
            }
            case RowRead.Rows.Page page -> reads.scanned((RowRead.Scan) read, page.page());
            case RowRead.Rows.Messages messages -> reads.fetched((RowRead.Texts) read, messages);
            case RowRead.Rows.Found found -> { }
        }
    }

    /** Writes down how order and date go together now, though nothing else may change. */
    void noteTime(QueueTime now) {
        time = now;
        timeToNote = true;
    }

    boolean hasChanges() {
        return timeToNote || !changes.isEmpty();
    }

    long changedBytes() {
        return changes.bytes();
    }

    /** Ends the batch being collected and begins the next. Batches must be committed in the order of their sealing. */
    SealedBatch seal() {
        timeToNote = false;
        changes.put(QueueRows.progressKey(), new Progress(
                reads.nextSequence(), reads.headSequence(), messageCount, leases.floorMillis(time.orderMillis()),
                time.orderMillis(), time.dateMillis()).value());
        return new SealedBatch(reads.seal(), changes.take());
    }

    /** The batch and all before it are durable. */
    void durable(long batch) {
        reads.durable(batch);
    }

    /** Of all kinds; a message may count twice. */
    int messagesInMemory() {
        return fresh.size() + leases.size() + reads.size();
    }

    /** True while more is kept in memory for batches and reads under way than is allowed: take no more requests. */
    boolean overloaded() {
        return reads.overloaded();
    }

    /** @param lease null if the message is fresh */
    private record Visible(long sequence, MessageRow row, Lease lease) {}

    /** The next messages in order, or empty if rows must be read first. Removes the expired ones that stand in the way. */
    private Optional<List<Visible>> nextVisible(int count, QueueTime now) {
        reads.showAgain(now);
        reads.catchUp();
        do {
            List<Visible> visible = new ArrayList<>(count);
            List<Visible> expired = new ArrayList<>();
            boolean complete = merge(count, now, visible, expired);
            for (Visible message : expired) {
                dismiss(message, now);
            }
            if (complete) {
                return Optional.of(visible);
            }
        } while (reads.catchUp());
        return Optional.empty();
    }

    private boolean merge(int count, QueueTime now, List<Visible> visible, List<Visible> expired) {
        var line = fresh.inOrder().iterator();
        var due = leases.due(now.orderMillis()).iterator();
        Visible nextFresh = null;
        LeaseWindow.Entry nextDue = null;
        boolean textsMissing = false;
        while (visible.size() < count) {
            while (nextFresh == null && line.hasNext()) {
                var entry = line.next();
                nextFresh = unlessExpired(new Visible(entry.getKey(), entry.getValue(), null), entry.getValue().expired(now), expired);
            }
            while (nextDue == null && due.hasNext()) {
                LeaseWindow.Entry entry = due.next();
                Visible message = new Visible(entry.lease().sequence(), entry.row(), entry.lease());
                nextDue = unlessExpired(message, entry.lease().expired(now), expired) == null ? null : entry;
            }
            if (nextFresh == null && !fresh.attached() || nextDue == null && leases.endsBefore(now.orderMillis())) {
                return false;
            }
            if (nextFresh == null && nextDue == null) {
                break;
            }
            if (nextDue == null || nextFresh != null && comesFirst(nextFresh, nextDue.lease(), now)) {
                visible.add(nextFresh);
                nextFresh = null;
            } else {
                textsMissing |= !reads.show(nextDue);
                visible.add(new Visible(nextDue.lease().sequence(), nextDue.row(), nextDue.lease()));
                nextDue = null;
            }
        }
        if (textsMissing) {
            reads.wantTexts();
        }
        return !textsMissing;
    }

    private static Visible unlessExpired(Visible message, boolean isExpired, List<Visible> expired) {
        if (isExpired) {
            expired.add(message);
            return null;
        }
        return message;
    }

    /** An expired message goes for good, unless the date may be wrong. */
    private void dismiss(Visible message, QueueTime now) {
        long insertedAtMillis = message.lease == null ? message.row.insertedAtMillis() : message.lease.insertedAtMillis();
        long expiresAtMillis = message.lease == null ? message.row.expiresAtMillis() : message.lease.expiresAtMillis();
        if (now.mayRemove(insertedAtMillis, expiresAtMillis)) {
            remove(message.sequence, message.lease);
        } else {
            reads.hide(message.sequence, expiresAtMillis, message.lease, now);
        }
    }

    private static boolean comesFirst(Visible message, Lease lease, QueueTime now) {
        long insertedAtMillis = now.orderOf(message.row.insertedAtMillis() + message.row.pausedMillis());
        return insertedAtMillis < lease.visibleAtMillis()
                || insertedAtMillis == lease.visibleAtMillis() && message.sequence < lease.sequence();
    }

    /** Gives a message its next lease, with a new nonce. @param former null if it was fresh, then {@code row} is needed */
    private Lease relet(long sequence, MessageRow row, Lease former, long visibleAtMillis, int dequeueCount) {
        if (former == null) {
            fresh.remove(sequence);
            if (fresh.hides() && !row.leased()) {
                // The line will be read again from before it: then it must not be taken for one that stands there.
                rewrite(sequence, row.asLeased());
            }
            return grant(Lease.first(sequence, row, visibleAtMillis, dequeueCount, random.getAsLong()));
        }
        changes.delete(former.key());
        leases.remove(former);
        return grant(former.renewed(visibleAtMillis, dequeueCount, random.getAsLong()));
    }

    private Lease grant(Lease lease) {
        changes.put(lease.key(), lease.value());
        leases.add(lease);
        reads.leaseChanged(lease);
        return lease;
    }

    private void rewrite(long sequence, MessageRow row) {
        changes.put(QueueRows.messageKey(sequence), row.value());
        reads.messageWritten(sequence, row);
    }

    private void remove(long sequence, Lease lease) {
        changes.delete(QueueRows.messageKey(sequence));
        if (lease == null) {
            fresh.remove(sequence);
        } else {
            changes.delete(lease.key());
            leases.remove(lease);
        }
        reads.removed(sequence);
        messageCount--;
    }

    private void removeAll() {
        changes.deleteRange(QueueRows.messageKey(0), QueueRows.messageKey(reads.nextSequence()));
        changes.deleteRange(QueueRows.leaseKey(0, 0), QueueRows.leasesEnd());
        reads.removedAll();
        messageCount = 0;
    }

    private static long expiryOf(long timeToLiveMillis, long nowMillis) {
        return timeToLiveMillis < 0 ? MessageRow.NEVER_EXPIRES_MILLIS : Math.min(nowMillis + timeToLiveMillis, MessageRow.NEVER_EXPIRES_MILLIS);
    }

    private static Answer updated(Lease lease, QueueTime now) {
        return new Answer(new QueueReply.Updated(new UpdatedMessage(lease.receipt().text(), now.dateOf(lease.visibleAtMillis()))));
    }

    private static Answer done() {
        return new Answer(new QueueReply.Done());
    }

    private Answer notServing() {
        return header == QueueHeader.IMPORTING ? new Answer(new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true)) : moved();
    }

    private static Answer moved() {
        return new Answer(new QueueReply.Moved());
    }

    private static Answer refused(StorageErrorCode error) {
        return new Answer(new QueueReply.Refused(error));
    }
}
