package io.lazuli.storage.workflow.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.Turns;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The hubs of all accounts. Each account has the partition {@code hubs of ACCOUNT} in group 0. A change claims it, which fences
 * other writers. Linearizable. Any thread. A durable format:
 *
 * <pre>
 * d number    the HubEntry of a deleted hub whose rows may be left; the number is in digits
 * h name      HubEntry
 * </pre>
 */
public final class HubDirectory {

    public static final String PREFIX = "hubs of ";

    private static final byte DELETED = 'd';
    private static final byte HUB = 'h';
    private static final int MAX_ATTEMPTS = 10;
    private static final Backoff BACKOFF = Backoff.linear(50, 500);

    private final RowStore store;
    private final Executor executor;
    /** So that the callers on one node do not fence each other. */
    private final Turns turns;

    public HubDirectory(RowStore store, Executor executor) {
        this.store = store;
        this.executor = executor;
        this.turns = new Turns(executor);
    }

    public static PartitionId partition(String account) {
        return new PartitionId(0, PartitionKind.MAP, PREFIX + account);
    }

    /** The row of a hub in the partition of its account. */
    public static RowOp.Put row(HubEntry entry) {
        return new RowOp.Put(key(HUB, entry.getName()), entry.toByteArray());
    }

    /** The accounts that have hubs, in order. */
    public CompletionStage<List<String>> accounts() {
        return accounts(PREFIX, new ArrayList<>());
    }

    private CompletionStage<List<String>> accounts(String after, List<String> found) {
        return store.partitions(0, PartitionKind.MAP, after, StoreLimits.MAX_PAGE_PARTITIONS).thenComposeAsync(page -> {
            List<String> names = page.stream().map(PartitionId::name).takeWhile(name -> name.startsWith(PREFIX)).toList();
            names.forEach(name -> found.add(name.substring(PREFIX.length())));
            return names.size() < StoreLimits.MAX_PAGE_PARTITIONS ? CompletableFuture.completedStage(found)
                    : accounts(names.getLast(), found);
        }, executor);
    }

    public CompletionStage<Optional<HubEntry>> find(HubName hub) {
        return store.get(partition(hub.account()), key(HUB, hub.name()), ReadPoint.latest())
                .thenApplyAsync(row -> row.map(value -> HubRows.parse(HubEntry.parser(), value)), executor);
    }

    /** Whether the hub of that name has its rows there. */
    public CompletionStage<Boolean> names(HubPlace place) {
        return find(place.name()).thenApply(entry -> entry.filter(found -> found.getNumber() == place.number()).isPresent());
    }

    /** By name. */
    public CompletionStage<List<HubEntry>> list(String account) {
        return entries(account, HUB, ReadPoint.latest());
    }

    /**
     * Adds the hub unless its name is taken.
     *
     * @return the entry that has the name afterwards
     */
    public CompletionStage<HubEntry> add(String account, HubEntry entry) {
        return change(account, entries -> named(entries, entry.getName()).map(taken -> new Change<>(taken, List.<RowOp>of()))
                .orElseGet(() -> new Change<>(entry, List.of(added(entries, entry)))));
    }

    /** Gives the name to this entry, and deletes the hub that had it. The call may be repeated. */
    public CompletionStage<Void> replace(String account, HubEntry entry) {
        return change(account, entries -> new Change<>(true, named(entries, entry.getName())
                .map(former -> former.getNumber() == entry.getNumber() ? List.<RowOp>of()
                : List.<RowOp>of(deleted(former), row(entry)))
                .orElseGet(() -> List.of(added(entries, entry))))).thenCompose(done -> finishDeletions(account));
    }

    /** Deletes the hub with its rows. False if there was none. */
    public CompletionStage<Boolean> delete(HubName hub) {
        return delete(hub, any -> true);
    }

    /** The same, but a hub whose entry is not meant counts as none. */
    public CompletionStage<Boolean> delete(HubName hub, Predicate<HubEntry> meant) {
        return find(hub).thenCompose(found -> found.isEmpty() ? CompletableFuture.completedStage(false)
                : change(hub.account(), entries -> named(entries, hub.name()).filter(meant)
                        .map(entry -> new Change<>(true, List.of(new RowOp.Delete(key(HUB, hub.name())), deleted(entry))))
                        .orElseGet(() -> new Change<>(false, List.of()))))
                .thenCompose(existed -> finishDeletions(hub.account()).thenApply(done -> existed));
    }

    /** Removes the rows of the account's deleted hubs. Something is left to do only after a crash. */
    public CompletionStage<Void> finishDeletions(String account) {
        return entries(account, DELETED, ReadPoint.latest()).thenCompose(entries -> {
            CompletionStage<Void> done = CompletableFuture.completedStage(null);
            for (HubEntry entry : entries) {
                done = done.thenCompose(before -> clear(HubPlace.of(account, entry))).thenCompose(cleared ->
                        change(account, all -> new Change<Void>(null, List.of(new RowOp.Delete(deleted(entry).key())))));
            }
            return done;
        });
    }

    /** Removes all rows of a partition that no entry names. That fences its actor. */
    public CompletionStage<Void> clear(HubPlace place) {
        PartitionId partition = place.partition();
        return untilNotFenced(() -> store.claim(partition).thenCompose(claim -> store.commit(
                new RowBatch(partition, claim.epoch(), List.of(new RowOp.DeleteRange(new byte[0], null))))), 1)
                .thenAccept(at -> { });
    }

    private record Change<T>(T result, List<RowOp> ops) {}

    private <T> CompletionStage<T> change(String account, Function<List<HubEntry>, Change<T>> decide) {
        PartitionId partition = partition(account);
        return turns.run(account, () -> untilNotFenced(() -> store.claim(partition).thenCompose(claim ->
                entries(account, HUB, claim.at()).thenApply(decide).thenCompose(change -> change.ops().isEmpty()
                        ? CompletableFuture.completedStage(change.result())
                        : store.commit(new RowBatch(partition, claim.epoch(), change.ops()))
                                .thenApplyAsync(at -> change.result(), executor))), 1));
    }

    private <T> CompletionStage<T> untilNotFenced(Supplier<CompletionStage<T>> attempt, int number) {
        return attempt.get().exceptionallyCompose(failure -> {
            if (!(Failures.cause(failure) instanceof FencedException)) {
                return CompletableFuture.failedStage(failure);
            }
            if (number == MAX_ATTEMPTS) {
                throw new WorkflowException(Reason.BUSY, "too many hubs are changed at once");
            }
            Executor later = CompletableFuture.delayedExecutor(
                    BACKOFF.jitteredMillis(number, ThreadLocalRandom.current()), TimeUnit.MILLISECONDS, executor);
            return CompletableFuture.supplyAsync(() -> untilNotFenced(attempt, number + 1), later).thenCompose(next -> next);
        });
    }

    /** All hubs of an account fit into one page. */
    private CompletionStage<List<HubEntry>> entries(String account, byte tag, ReadPoint at) {
        RowRange range = RowRange.ascending(HubRows.first(tag), HubRows.end(tag), StoreLimits.MAX_PAGE_ROWS);
        return store.scan(partition(account), range, at).thenApplyAsync(
                page -> page.rows().stream().map(row -> HubRows.parse(HubEntry.parser(), row.value())).toList(), executor);
    }

    private static Optional<HubEntry> named(List<HubEntry> entries, String name) {
        return entries.stream().filter(entry -> entry.getName().equals(name)).findAny();
    }

    private static RowOp added(List<HubEntry> entries, HubEntry entry) {
        if (entries.size() >= WorkflowLimits.MAX_HUBS_PER_ACCOUNT) {
            throw new WorkflowException(Reason.LIMIT, "an account has at most " + WorkflowLimits.MAX_HUBS_PER_ACCOUNT + " hubs");
        }
        return row(entry);
    }

    private static RowOp.Put deleted(HubEntry entry) {
        return new RowOp.Put(key(DELETED, Long.toString(entry.getNumber())), entry.toByteArray());
    }

    private static byte[] key(byte tag, String name) {
        return ((char) tag + name).getBytes(UTF_8);
    }
}
