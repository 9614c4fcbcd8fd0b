package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry.State;
import io.lazuli.storage.partition.queue.SurvivingQueue;
import io.lazuli.storage.partition.repair.Repair;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes an account's directory of queues agree with the partitions in the groups of a recovered store. Afterwards each queue
 * has a partition that serves, none moves, and the counter is above all numbers in use. The ids of all queues are in memory.
 */
public final class AccountRepair {

    private static final int ACCOUNT_GROUP = 0;

    private final RecoveredStore store;
    private final PartitionId account;
    private final Consumer<Repair> repairs;
    /** Partitions of which the directory has said nothing so far. */
    private final Set<PartitionId> unnamed;
    private long nextNumber;
    private boolean missesQueue;

    private AccountRepair(RecoveredStore store, String account, Set<PartitionId> partitions, Consumer<Repair> repairs) {
        this.store = store;
        this.account = new PartitionId(ACCOUNT_GROUP, PartitionKind.ACCOUNT, account);
        this.unnamed = partitions;
        this.repairs = repairs;
    }

    /** Repairs the directories of all accounts. */
    public static void run(RecoveredStore store, Consumer<Repair> repairs) {
        SortedMap<String, Set<PartitionId>> partitions = new TreeMap<>();
        store.names(ACCOUNT_GROUP, PartitionKind.ACCOUNT, account -> partitions.put(account, new LinkedHashSet<>()));
        IntStream.range(0, store.groups()).forEach(group -> store.names(group, PartitionKind.QUEUE, name -> partitions
                .computeIfAbsent(name.substring(0, name.lastIndexOf('-')), account -> new LinkedHashSet<>())
                .add(new PartitionId(group, PartitionKind.QUEUE, name))));
        partitions.forEach((account, found) -> new AccountRepair(store, account, found, repairs).repair());
    }

    private void repair() {
        long counter = DirectoryRows.counterOf(store.get(account, DirectoryRows.counterKey()));
        nextNumber = Math.max(counter, unnamed.stream().mapToLong(partition -> queue(partition).number() + 1).max().orElse(0));
        unnamed.forEach(partition -> queue(partition).mend());
        if (store.isHit(account, KeyRange.ALL)) {
            tell("(list of queues)", Repair.Outcome.DAMAGED, account);
            // The counter may be lost, and so may the entry of any queue.
            missesQueue |= store.isHit(account, new KeyRange(AccountRows.queueKey(""), AccountRows.queuesEnd()));
            store.scan(account, AccountRows.queueKey(""), AccountRows.queuesEnd(),
                    row -> nextNumber = Math.max(nextNumber, queue(AccountRows.entryOf(row.value()).partition()).number() + 1));
        }
        store.scan(account, AccountRows.queueKey(""), AccountRows.queuesEnd(),
                row -> repair(DirectoryRows.nameOf(row.key()), AccountRows.entryOf(row.value())));
        store.scan(account, DirectoryRows.workBegin(), DirectoryRows.workEnd(),
                row -> AccountRows.leftOf(DirectoryRows.nameOf(row.key())).ifPresent(unnamed::remove));
        // The directory destroys what unfinished imports have filled, so that must not get a name.
        store.scan(account, ImportRow.key(""), ImportRow.first(1).toExclusive(), row -> Optional.of(ImportRow.of(row.value()))
                .filter(found -> !found.finished()).ifPresent(found -> unnamed.remove(found.partition())));
        for (SurvivingQueue queue : unnamed.stream().map(this::queue).filter(SurvivingQueue::hasRows).toList()) {
            // The directory has seen an older one deleted or moved. If a queue is missing, this may be what it moved from.
            if (queue.number() >= counter || missesQueue) {
                adopt(queue);
            } else {
                queue.destroy();
            }
        }
        store.write(account, List.of(new RowOp.Put(DirectoryRows.counterKey(), DirectoryRows.counterValue(nextNumber))));
    }

    private void repair(String name, DirectoryEntry entry) {
        unnamed.remove(entry.partition());
        entry.target().ifPresent(unnamed::remove);
        SurvivingQueue source = queue(entry.partition());
        if (entry.state() != State.DELETING && source.hasRows() && source.isHit()) {
            tell(name, Repair.Outcome.DAMAGED, entry.partition());
        }
        if (entry.state() == State.DELETING || entry.state() == State.LIVE && source.serves()) {
            return;
        }
        Optional<SurvivingQueue> target = entry.target().map(this::queue);
        // A target serves only after the source has ended. Before that the source may have stayed and gone on.
        Optional<SurvivingQueue> newest = target.filter(SurvivingQueue::serves)
                .or(() -> Optional.of(source).filter(SurvivingQueue::hasRows))
                .or(() -> target.filter(SurvivingQueue::hasRows));
        SurvivingQueue chosen = newest.orElseGet(() -> queue(
                new PartitionId(entry.partition().group(), PartitionKind.QUEUE, account.name() + "-" + nextNumber++)));
        Stream.concat(Stream.of(source), target.stream())
                .filter(other -> !other.partition().equals(chosen.partition()))
                .forEach(SurvivingQueue::destroy);
        serve(name, new DirectoryEntry(State.LIVE, chosen.partition(), entry.metadata(), entry.policies()));
        if (entry.state() != State.CREATING) {
            missesQueue |= newest.isEmpty();
            tell(name, newest.isEmpty() ? Repair.Outcome.EMPTY : Repair.Outcome.REJOINED, entry.partition());
        }
    }

    private void adopt(SurvivingQueue queue) {
        String name = Repair.ADOPTED_PREFIX + queue.number();
        while (store.get(account, AccountRows.queueKey(name)).isPresent()) {
            name += "x";
        }
        serve(name, new DirectoryEntry(State.LIVE, queue.partition(), Map.of(), List.of()));
        tell(name, Repair.Outcome.ADOPTED, queue.partition());
        if (queue.isHit()) {
            tell(name, Repair.Outcome.DAMAGED, queue.partition());
        }
    }

    private void serve(String name, DirectoryEntry entry) {
        queue(entry.partition()).serve();
        store.write(account, List.of(
                new RowOp.Put(AccountRows.queueKey(name), AccountRows.entryValue(entry)),
                new RowOp.Delete(DirectoryRows.workKey(name))));
    }

    private void tell(String name, Repair.Outcome outcome, PartitionId partition) {
        repairs.accept(new Repair("queue", account.name(), name, outcome, List.of(partition.group())));
    }

    private SurvivingQueue queue(PartitionId partition) {
        return new SurvivingQueue(store, partition);
    }
}
