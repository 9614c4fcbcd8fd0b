package io.lazuli.storage.partition.blob;

import io.lazuli.storage.partition.range.RangeLogic;
import io.lazuli.storage.partition.range.RangeReply;
import io.lazuli.storage.store.RowOp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** What a range writes to its change log: the entry of a change, the first head, and the removal of old entries. */
final class ChangeLogDecisions {

    private ChangeLogDecisions() {}

    /** False of frequent commands that never make an entry, so that they need not read the head. */
    static boolean mayShow(BlobCommand command) {
        return !(command instanceof BlobCommand.PutBlock || command instanceof BlobCommand.Lease);
    }

    /** The head of the range's own log, or a new one. */
    static LogHead ownHead(RangeLogic.Rows rows, RangeLogic.Stamp stamp, Supplier<UUID> randomIds) {
        String anchor = new String(stamp.low(), StandardCharsets.UTF_8);
        return head(rows, anchor).orElseGet(() -> LogHead.empty(anchor, randomIds.get().getLeastSignificantBits()));
    }

    /** Adds the entry to the commit that makes the change, unless clients cannot tell that the blob has changed. */
    static RangeLogic.Outcome recorded(RangeLogic.Outcome outcome, BlobCommand command, BlobEdit edit, LogHead head) {
        BlobState after = edit.visibleAfterwards();
        BlobChange.Kind kind = kindOf(command, edit.visible(), after);
        if (kind == null || !(outcome instanceof RangeLogic.Outcome.Made made)) {
            return outcome;
        }
        BlobChange change = new BlobChange(edit.blob(), kind, after == null ? "" : after.etag(),
                after == null ? 0 : after.lengthBytes(), edit.nowMillis(), ProvenanceDecisions.ofChange(edit, command));
        List<RowOp> ops = new ArrayList<>(made.ops());
        ops.addAll(head.append(edit.ticks(), change));
        return new RangeLogic.Outcome.Made(ops, made.lastTicks(), made.droppedRows(), made.droppedBytes(), made.reply());
    }

    /** Null if there is nothing to record. A state is null if clients see no blob. */
    private static BlobChange.Kind kindOf(BlobCommand command, BlobState before, BlobState after) {
        if (after == null) {
            return before == null ? null : BlobChange.Kind.DELETED;
        }
        if (before != null && (before.etag().equals(after.etag()) || BlobEdit.isCopying(before) && BlobEdit.isCopying(after))) {
            return null;
        }
        if (after.isIncompleteCopy()) {
            return BlobChange.Kind.INCOMPLETE;
        }
        boolean sameBytes = command instanceof BlobCommand.SetMetadata || command instanceof BlobCommand.SetHeaders
                || command instanceof BlobCommand.SealAppendBlob;
        return sameBytes ? BlobChange.Kind.PROPERTIES : BlobChange.Kind.WRITTEN;
    }

    /** The head is written at once, so that even the first cursor names a log, and with it a history. */
    static RangeLogic.Outcome switchOn(
            BlobCommand.SwitchOn command, RangeLogic.Rows rows, RangeLogic.Stamp stamp, Supplier<UUID> randomIds) {
        List<RowOp> ops = ContainerSwitch.RECORDS_CHANGES.isIn(command.switches())
                ? List.of(ownHead(rows, stamp, randomIds).put()) : List.of();
        return new RangeLogic.Outcome.Made(ops, stamp.ticks(), 0, 0, done(), command.switches());
    }

    static RangeLogic.Outcome trim(BlobCommand.TrimChanges command, RangeLogic.Rows rows, RangeLogic.Stamp stamp) {
        List<RowOp> ops = head(rows, command.blob()).filter(head -> head.id() == command.logId())
                .map(head -> head.trim(new LogPosition(command.sequence(), command.checksum()))).orElse(List.of());
        return new RangeLogic.Outcome.Made(ops, ops.isEmpty() ? 0 : stamp.ticks(), 0, 0, done());
    }

    private static Optional<LogHead> head(RangeLogic.Rows rows, String anchor) {
        byte[] key = ChangeRows.headKey(anchor);
        RangeLogic.Seen seen = rows.get(key);
        if (seen == null) {
            throw new BlobEdit.Unseen(List.of(new RangeLogic.Wanted(key)));
        }
        return Optional.ofNullable(seen.value()).map(value -> LogHead.decode(key, value));
    }

    private static RangeReply done() {
        return new RangeReply.Changed(new BlobReply.Done(null, 0, 0, -1, -1, false));
    }
}
