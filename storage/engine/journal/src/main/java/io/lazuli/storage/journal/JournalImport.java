package io.lazuli.storage.journal;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills new journals of a deployment, where nobody finds them until they are published. Each location is noted in the caller's
 * rows before its data are written, so that nothing is left without a trace. Every method blocks and can be repeated.
 */
public final class JournalImport {

    /** Journals that are worked on side by side. */
    private static final int MAX_PARALLEL = 32;
    private static final byte[] END = {(byte) 0xff};
    private static final Pattern JOURNAL = Pattern.compile("id/[0-9a-f]{64}|shard/[^/]{1,200}/[0-9]{1,9}");

    /** Rows for a journal that is named as in {@link JournalExport.Located}. */
    public record Batch(String journal, String name, List<Row> rows) {

        public Batch {
            if (!JOURNAL.matcher(journal).matches()) {
                throw new IllegalArgumentException("'" + journal + "' is not the name of a journal");
            }
        }
    }

    private record Noted(String journal, JournalLocation location) {}

    private final RowStore store;
    private final String deployment;
    private final ClaimedRows notes;
    private final Executor executor = Thread::startVirtualThread;

    /** @param notes gets the locations by journal; its claim fences other imports of the deployment */
    public JournalImport(RowStore store, String deployment, ClaimedRows notes) {
        this.store = store;
        this.deployment = deployment;
        this.notes = notes;
    }

    /**
     * @param batches at most one for each journal
     * @param groups that take new journals; not empty
     */
    public void write(List<Batch> batches, List<Integer> groups, RandomGenerator random) {
        for (int from = 0; from < batches.size(); from += MAX_PARALLEL) {
            List<Batch> some = batches.subList(from, Math.min(batches.size(), from + MAX_PARALLEL));
            List<Optional<byte[]>> known = all(some.stream().map(batch -> notes.get(key(batch.journal()))));
            List<RowOp> news = new ArrayList<>();
            List<PartitionId> partitions = new ArrayList<>();
            for (int i = 0; i < some.size(); i++) {
                JournalLocation fresh = JournalLocation.fresh(groups.get(random.nextInt(groups.size())), deployment,
                        new UUID(random.nextLong(), random.nextLong()), some.get(i).name());
                partitions.add(known.get(i).map(JournalLocation::decode).orElse(fresh).partition());
                if (known.get(i).isEmpty()) {
                    news.add(new RowOp.Put(key(some.get(i).journal()), fresh.encode()));
                }
            }
            if (!news.isEmpty()) {
                Blocking.await(notes.commit(news));
            }
            all(IntStream.range(0, some.size()).mapToObj(i -> put(partitions.get(i), some.get(i).rows())));
        }
    }

    /** Deletes the journals that the deployment has, which must run nowhere. Those that are not published yet stay. */
    public void deletePublished() {
        // No time limit here: the journals may be many, and the store limits each of its calls.
        new JournalRemoval(store, executor, deployment).deleteAll(notes).toCompletableFuture().join();
    }

    /** Lets the deployment find the journals. False if it has got another journal under one of the names. */
    public boolean publish() {
        AtomicBoolean whole = new AtomicBoolean(true);
        forPages(page -> all(page.stream().map(noted -> claimLocator(noted).thenCompose(
                locator -> locator.get(JournalLocation.KEY).thenCompose(found -> {
                    if (found.isEmpty()) {
                        return locator.commit(List.of(new RowOp.Put(JournalLocation.KEY, noted.location().encode())));
                    }
                    whole.compareAndSet(true, isAt(noted, found));
                    return CompletableFuture.completedFuture(null);
                })))));
        return whole.get();
    }

    /** Deletes the journals that are not published, and the others too if asked. Then no location is noted any more. */
    public void discard(boolean publishedToo) {
        forPages(page -> {
            all(page.stream().map(noted -> discard(noted, publishedToo)));
            Blocking.await(notes.commit(page.stream().<RowOp>map(noted -> new RowOp.Delete(key(noted.journal()))).toList()));
        });
    }

    private CompletionStage<Void> discard(Noted noted, boolean publishedToo) {
        PartitionId locator = JournalLocation.of(deployment, noted.journal());
        return store.get(locator, JournalLocation.KEY, ReadPoint.latest()).thenComposeAsync(found -> {
            if (!isAt(noted, found)) {
                return deleteData(noted);
            }
            return publishedToo ? unpublish(noted).thenCompose(done -> deleteData(noted))
                    : CompletableFuture.completedFuture(null);
        }, executor);
    }

    private CompletionStage<Void> unpublish(Noted noted) {
        return claimLocator(noted).thenCompose(locator -> locator.get(JournalLocation.KEY).thenCompose(found -> isAt(noted, found)
                ? locator.commit(List.of(new RowOp.Delete(JournalLocation.KEY))) : CompletableFuture.completedFuture(null)));
    }

    private CompletionStage<Void> deleteData(Noted noted) {
        return ClaimedRows.claim(store, noted.location().partition(), executor)
                .thenCompose(data -> data.commit(List.of(new RowOp.DeleteRange(new byte[0], null))));
    }

    private CompletionStage<Void> put(PartitionId partition, List<Row> rows) {
        return ClaimedRows.claim(store, partition, executor).thenCompose(data -> {
            CompletionStage<Void> written = CompletableFuture.completedFuture(null);
            for (List<RowOp> ops : commitsOf(rows)) {
                written = written.thenCompose(before -> data.commit(ops));
            }
            return written;
        });
    }

    private static List<List<RowOp>> commitsOf(List<Row> rows) {
        return EventWrite.batches(rows.stream().map(row -> new EventWrite(0, 0, List.of(new RowOp.Put(row.key(), row.value())),
                row.key().length + row.value().length + JournalLimits.ROW_OVERHEAD_BYTES, Optional.empty())).toList());
    }

    private void forPages(Consumer<List<Noted>> work) {
        for (byte[] from = new byte[0]; from != null; ) {
            RowPage page = Blocking.await(notes.scan(RowRange.ascending(from, END, MAX_PARALLEL)));
            if (!page.rows().isEmpty()) {
                Blocking.await(notes.confirm());
                work.accept(page.rows().stream().map(row ->
                        new Noted(new String(row.key(), StandardCharsets.UTF_8), JournalLocation.decode(row.value()))).toList());
            }
            from = page.next();
        }
    }

    private CompletionStage<ClaimedRows> claimLocator(Noted noted) {
        return ClaimedRows.claim(store, JournalLocation.of(deployment, noted.journal()), executor);
    }

    private static boolean isAt(Noted noted, Optional<byte[]> locatorRow) {
        return locatorRow.map(JournalLocation::decode).filter(noted.location()::equals).isPresent();
    }

    private static byte[] key(String journal) {
        return journal.getBytes(StandardCharsets.UTF_8);
    }

    private static <T> List<T> all(Stream<CompletionStage<T>> calls) {
        List<CompletionStage<T>> begun = calls.toList();
        return begun.stream().map(Blocking::await).toList();
    }
}
