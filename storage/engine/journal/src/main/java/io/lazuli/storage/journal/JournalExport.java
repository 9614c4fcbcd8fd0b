package io.lazuli.storage.journal;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Reads journals from rows that do not change, such as a checkpoint's. It claims nothing. All methods block. */
public final class JournalExport {

    private static final int PAGE_ROWS = 1_000;
    private static final SnapshotRows.Selection ALL =
            new SnapshotRows.Selection(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    /**
     * A persistence id or a shard of a deployment.
     *
     * @param journal {@code id/HASH} or {@code shard/ROLE/N}
     * @param name for people
     */
    public record Located(String journal, String name, PartitionId partition) {}

    private final RowStore store;

    public JournalExport(RowStore store) {
        this.store = store;
    }

    public static boolean isShard(String journal) {
        return journal.startsWith("shard/");
    }

    /** Hands over the newest snapshot of one of the cloud's own persistence ids, if it has one, and then the events behind it. */
    public void replay(String persistenceId, Consumer<StoredPayload> receiver) {
        PartitionId partition = PersistencePartition.of(persistenceId);
        Optional<SnapshotRows.Found> snapshot = Blocking.await(SnapshotRows.newest(rowsOf(partition), ALL, ALL.end()));
        snapshot.ifPresent(found ->
                receiver.accept(new StoredPayload(found.stored().serializerId(), found.stored().manifest(), found.data())));
        byte[] from = JournalKeys.event(snapshot.map(SnapshotRows.Found::sequenceNr).orElse(0L) + 1);
        while (from != null) {
            RowPage page = Blocking.await(
                    store.scan(partition, RowRange.ascending(from, JournalKeys.header(), PAGE_ROWS), ReadPoint.latest()));
            page.rows().forEach(row -> receiver.accept(StoredEvent.decode(row.value()).payload()));
            from = page.next();
        }
    }

    /** What follows the prefix in the cloud's own persistence ids that begin with it. */
    public List<String> idsBelow(String prefix) {
        List<String> ids = new ArrayList<>();
        List<String> page;
        do {
            page = namesBelow(prefix, ids.isEmpty() ? "" : ids.getLast(), StoreLimits.MAX_PAGE_PARTITIONS);
            ids.addAll(page);
        } while (page.size() == StoreLimits.MAX_PAGE_PARTITIONS);
        return ids;
    }

    /** All that have a journal, whether they still exist or not. */
    public List<String> deployments() {
        List<String> names = new ArrayList<>();
        List<String> next = namesBelow(JournalLocation.LOCATORS, "", 1);
        while (!next.isEmpty()) {
            names.add(next.getFirst().substring(0, next.getFirst().indexOf('/')));
            next = namesBelow(JournalLocation.LOCATORS, names.getLast() + "/~", 1);
        }
        return names;
    }

    /** The deployment's journals behind {@code after}, in order. Fewer than {@code max} only if they are the last. */
    public List<String> journals(String deployment, String after, int max) {
        return namesBelow(JournalLocation.prefixOf(deployment), after, max);
    }

    public Located locate(String deployment, String journal) {
        JournalLocation location = JournalLocation.decode(Blocking.await(
                store.get(JournalLocation.of(deployment, journal), JournalLocation.KEY, ReadPoint.latest())).orElseThrow());
        return new Located(journal, location.name(), location.partition());
    }

    private List<String> namesBelow(String prefix, String after, int max) {
        return Blocking.await(store.partitions(0, PartitionKind.JOURNAL, prefix + after, max)).stream().map(PartitionId::name)
                .filter(name -> name.startsWith(prefix)).map(name -> name.substring(prefix.length())).toList();
    }

    private JournalRows rowsOf(PartitionId partition) {
        return new JournalRows() {
            @Override
            public CompletionStage<RowPage> scan(RowRange range) {
                return store.scan(partition, range, ReadPoint.latest()).thenApplyAsync(page -> page, Thread::startVirtualThread);
            }

            @Override
            public CompletionStage<?> commit(List<RowOp> ops) {
                throw new IllegalStateException("an export only reads");
            }
        };
    }
}
