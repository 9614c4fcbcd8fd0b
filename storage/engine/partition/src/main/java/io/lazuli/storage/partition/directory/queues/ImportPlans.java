package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.store.RowOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * What an account does about the import of a queue. The commit after which no row names a partition any more also writes the work
 * row that has it destroyed.
 *
 * <pre>
 * (none) --begin--> filling --finish--> finished --forgotten, or the queue is deleted--> (none)
 *                      +--ended, or begun again: its partition is destroyed
 * </pre>
 */
final class ImportPlans {

    private ImportPlans() {}

    /** @param newPartition makes the id of the queue with that number */
    static DirectoryPlan begin(Optional<ImportRow> current, AccountRequest.BeginImport begin, long nowMillis, long number,
            LongFunction<PartitionId> newPartition) {
        if (current.isPresent() && current.get().token() == begin.token()) {
            return DirectoryPlan.reply(new AccountReply.Importing(current.get().partition().toString()));
        }
        ImportRow row = new ImportRow(newPartition.apply(number), begin.token(), nowMillis, false, Optional.empty());
        List<RowOp> ops = List.of(
                new RowOp.Put(DirectoryRows.counterKey(), DirectoryRows.counterValue(number + 1)),
                new RowOp.Put(ImportRow.key(begin.queue()), row.value()));
        return discarding(unfinished(current), ops).answering(new AccountReply.Importing(row.partition().toString()));
    }

    /** @param entry LIVE, if there is one */
    static DirectoryPlan finish(Optional<ImportRow> current, Optional<DirectoryEntry> entry, AccountRequest.FinishImport finish) {
        if (!isAbout(current, finish.partition())) {
            return DirectoryPlan.nothing();
        }
        ImportRow row = current.orElseThrow();
        if (row.finished()) {
            // Front ends that know the way to the replaced queue use it until it is destroyed, so the answer waits for that.
            return discarding(row.replaced(), List.of());
        }
        if (entry.isPresent() && !finish.replace()) {
            return DirectoryPlan.refuse(StorageErrorCode.QUEUE_ALREADY_EXISTS);
        }
        Optional<PartitionId> replaced = entry.map(DirectoryEntry::partition);
        DirectoryEntry imported =
                new DirectoryEntry(DirectoryEntry.State.LIVE, row.partition(), finish.metadata(), finish.policies());
        return discarding(replaced, List.of(
                new RowOp.Put(AccountRows.queueKey(finish.queue()), AccountRows.entryValue(imported)),
                new RowOp.Put(ImportRow.key(finish.queue()), row.finishedInPlaceOf(replaced).value())));
    }

    static DirectoryPlan end(Optional<ImportRow> current, AccountRequest.EndImport end) {
        if (!isAbout(current, end.partition()) || current.orElseThrow().finished() && !end.forget()) {
            return DirectoryPlan.reply(new AccountReply.Done());
        }
        return discarding(unfinished(current), List.of(new RowOp.Delete(ImportRow.key(end.queue()))));
    }

    /** The row of a finished import goes with its queue, so a later queue of that name is not taken for the imported one. */
    static DirectoryPlan delete(Optional<ImportRow> current, Optional<DirectoryEntry> entry, String queue) {
        DirectoryPlan plan = DirectoryPlan.delete(entry, queue);
        if (plan.ops().isEmpty() || current.filter(ImportRow::finished).isEmpty()) {
            return plan;
        }
        List<RowOp> ops = new ArrayList<>(plan.ops());
        ops.add(new RowOp.Delete(ImportRow.key(queue)));
        return new DirectoryPlan(ops, plan.tell(), plan.lastOps(), plan.reply());
    }

    private static boolean isAbout(Optional<ImportRow> row, String partition) {
        return row.isPresent() && row.get().partition().toString().equals(partition);
    }

    private static Optional<PartitionId> unfinished(Optional<ImportRow> row) {
        return row.filter(found -> !found.finished()).map(ImportRow::partition);
    }

    private static DirectoryPlan discarding(Optional<PartitionId> partition, List<RowOp> ops) {
        if (partition.isEmpty()) {
            return new DirectoryPlan(ops, Optional.empty(), List.of(), new AccountReply.Done());
        }
        byte[] workKey = DirectoryRows.workKey(AccountRows.leftName(partition.get()));
        List<RowOp> all = new ArrayList<>(ops);
        all.add(new RowOp.Put(workKey, DirectoryRows.workValue()));
        return new DirectoryPlan(all, Optional.of(new DirectoryPlan.Tell(DirectoryPlan.Order.DISCARD, partition.get())),
                List.of(new RowOp.Delete(workKey)), new AccountReply.Done());
    }
}
