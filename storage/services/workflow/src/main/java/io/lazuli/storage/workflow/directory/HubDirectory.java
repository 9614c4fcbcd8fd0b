package io.lazuli.storage.workflow.directory;

import io.lazuli.kernel.Turns;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The hubs of all accounts. Each account has the partition {@code hubs of ACCOUNT} in group 0, with the rows of
 * {@link HubLifecycle}. A change claims it, which fences other writers. Linearizable. Any thread.
 */
public final class HubDirectory {

    public static final String PREFIX = "hubs of ";

    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(50, 500),
            fenced -> new WorkflowException(Reason.BUSY, "too many hubs are changed at once"));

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

    /** The accounts that have entries, in order. */
    public CompletionStage<List<String>> accounts() {
        return partitions(0, PREFIX, new ArrayList<>())
                .thenApply(found -> found.stream().map(partition -> partition.name().substring(PREFIX.length())).toList());
    }

    /** The partitions of hubs that have rows in a group, whether or not an entry names them. */
    public CompletionStage<List<HubLocation>> locationsIn(int group) {
        return partitions(group, HubLocation.PREFIX, new ArrayList<>())
                .thenApply(found -> found.stream().map(HubLocation::of).toList());
    }

    public CompletionStage<Optional<HubEntry>> find(HubName hub) {
        return find(hub, HubLifecycle.LIVE);
    }

    /** Whether the hub of that name has its rows there. */
    public CompletionStage<Boolean> names(HubLocation location) {
        return find(location.name()).thenApply(entry -> isAt(entry, location.number()));
    }

    /** Whether a restore may fill that partition. */
    public CompletionStage<Boolean> stages(HubLocation location) {
        return find(location.name(), HubLifecycle.STAGED).thenApply(entry -> isAt(entry, location.number()));
    }

    /** By name. */
    public CompletionStage<List<HubEntry>> list(String account) {
        return list(account, HubLifecycle.LIVE);
    }

    public CompletionStage<List<HubEntry>> list(String account, HubLifecycle lifecycle) {
        return entries(account, lifecycle, ReadPoint.latest());
    }

    /**
     * Adds the hub unless its name is taken.
     *
     * @return the entry that has the name afterwards
     */
    public CompletionStage<HubEntry> add(String account, HubEntry entry) {
        return change(account, edit -> edit.named(HubLifecycle.LIVE, entry.getName()).orElseGet(() -> {
            edit.put(HubLifecycle.LIVE, entry);
            return entry;
        }));
    }

    /** Begins a restore, and discards an earlier one of that name. */
    public CompletionStage<Void> stage(String account, HubEntry entry) {
        return editAndClear(account, edit -> edit.put(HubLifecycle.STAGED, entry));
    }

    /**
     * Gives the name to a staged entry. The call may be repeated. It fails with {@code EXISTS} if the name is taken and may not
     * be replaced.
     *
     * @return false if the entry is neither staged nor live
     */
    public CompletionStage<Boolean> publish(String account, HubEntry entry, boolean replace) {
        return change(account, edit -> {
            Optional<HubEntry> live = edit.named(HubLifecycle.LIVE, entry.getName());
            if (!isAt(edit.named(HubLifecycle.STAGED, entry.getName()), entry.getNumber())) {
                return isAt(live, entry.getNumber());
            }
            if (live.isPresent() && !replace) {
                throw new WorkflowException(Reason.EXISTS, "the account " + account + " has a hub '" + entry.getName() + "'");
            }
            edit.ops.add(HubLifecycle.STAGED.delete(entry));
            edit.put(HubLifecycle.LIVE, entry);
            return true;
        }).thenCompose(published -> finishDeletions(account).thenApply(done -> published));
    }

    /** Gives up a restore. It does nothing to one that is published. */
    public CompletionStage<Void> discard(HubLocation location) {
        return editAndClear(location.name().account(), edit -> edit.named(HubLifecycle.STAGED, location.name().name())
                .filter(entry -> entry.getNumber() == location.number())
                .ifPresent(entry -> edit.delete(HubLifecycle.STAGED, entry)));
    }

    /** Notes that the programs of other accounts have nothing in this hub. It does nothing to a later one of its name. */
    public CompletionStage<Boolean> markOfAccountOnly(String account, HubEntry known) {
        return change(account, edit -> {
            Optional<HubEntry> live =
                    edit.named(HubLifecycle.LIVE, known.getName()).filter(entry -> entry.getNumber() == known.getNumber());
            live.ifPresent(entry -> edit.put(HubLifecycle.LIVE, entry.toBuilder().setOfAccountOnly(true).build()));
            return live.isPresent();
        });
    }

    /**
     * Changes for how long a hub keeps finished workflows. False if there is no such hub.
     *
     * @param millis 0 for the cloud's setting
     */
    public CompletionStage<Boolean> setRetention(HubName hub, long millis) {
        return change(hub.account(), edit -> {
            Optional<HubEntry> live = edit.named(HubLifecycle.LIVE, hub.name());
            live.ifPresent(entry -> edit.put(HubLifecycle.LIVE, entry.toBuilder().setRetentionMillis(millis).build()));
            return live.isPresent();
        });
    }

    /** Deletes the hub with its rows. False if there was none. */
    public CompletionStage<Boolean> delete(HubName hub) {
        return delete(hub, any -> true);
    }

    /** The same, but a hub whose entry is not meant counts as none. */
    public CompletionStage<Boolean> delete(HubName hub, Predicate<HubEntry> meant) {
        return find(hub).thenCompose(found -> found.isEmpty() ? CompletableFuture.completedStage(false)
                : change(hub.account(), edit -> {
                    Optional<HubEntry> live = edit.named(HubLifecycle.LIVE, hub.name()).filter(meant);
                    live.ifPresent(entry -> edit.delete(HubLifecycle.LIVE, entry));
                    return live.isPresent();
                })).thenCompose(existed -> finishDeletions(hub.account()).thenApply(done -> existed));
    }

    /** Deletes all hubs of the account, and what restores have staged. It writes nothing for an account without entries. */
    public CompletionStage<Void> deleteAll(String account) {
        return store.scan(partition(account), RowRange.ascending(new byte[0], null, 1), ReadPoint.latest())
                .thenComposeAsync(page -> page.rows().isEmpty() ? CompletableFuture.completedStage(null)
                        : editAndClear(account, edit -> edit.found.forEach(
                                (lifecycle, entries) -> entries.forEach(entry -> edit.delete(lifecycle, entry)))), executor);
    }

    /** Removes the rows of the account's deleted hubs. Something is left to do only after a crash. */
    public CompletionStage<Void> finishDeletions(String account) {
        return list(account, HubLifecycle.DELETED).thenCompose(entries -> {
            CompletionStage<Void> done = CompletableFuture.completedStage(null);
            for (HubEntry entry : entries) {
                done = done.thenCompose(before -> clear(HubLocation.of(account, entry)))
                        .thenCompose(cleared -> change(account, edit -> edit.ops.add(HubLifecycle.DELETED.delete(entry))))
                        .thenAccept(forgotten -> { });
            }
            return done;
        });
    }

    /** Removes all rows of a partition that no entry names. That fences its actor. */
    public CompletionStage<Void> clear(HubLocation location) {
        Mutation<Void> deleteAll = Mutation.of(List.of(new RowOp.DeleteRange(new byte[0], null)));
        return COMMITS.update(store, location.partition(), claim -> CompletableFuture.completedStage(deleteAll));
    }

    /** One change of an account's entries. */
    private record Edit(Map<HubLifecycle, List<HubEntry>> found, List<RowOp> ops) {

        Optional<HubEntry> named(HubLifecycle lifecycle, String name) {
            return found.get(lifecycle).stream().filter(entry -> entry.getName().equals(name)).findAny();
        }

        /** Another entry of that name and lifecycle state is deleted. */
        void put(HubLifecycle lifecycle, HubEntry entry) {
            Optional<HubEntry> former = named(lifecycle, entry.getName());
            if (former.isEmpty() && found.get(lifecycle).size() >= WorkflowLimits.MAX_HUBS_PER_ACCOUNT) {
                throw new WorkflowException(
                        Reason.LIMIT, "an account has at most " + WorkflowLimits.MAX_HUBS_PER_ACCOUNT + " hubs");
            }
            former.filter(other -> other.getNumber() != entry.getNumber())
                    .ifPresent(other -> ops.add(HubLifecycle.DELETED.put(other)));
            ops.add(lifecycle.put(entry));
        }

        void delete(HubLifecycle lifecycle, HubEntry entry) {
            ops.add(lifecycle.delete(entry));
            ops.add(HubLifecycle.DELETED.put(entry));
        }
    }

    private CompletionStage<Void> editAndClear(String account, Consumer<Edit> decide) {
        return change(account, edit -> {
            decide.accept(edit);
            return account;
        }).thenCompose(this::finishDeletions);
    }

    private <T> CompletionStage<T> change(String account, Function<Edit, T> decide) {
        return turns.run(account, () -> COMMITS.update(store, partition(account),
                claim -> beginEdit(account, claim.at()).thenApply(edit -> {
                    T result = decide.apply(edit);
                    return new Mutation<>(edit.ops, result);
                })).thenApplyAsync(result -> result, executor));
    }

    private CompletionStage<Edit> beginEdit(String account, ReadPoint at) {
        return entries(account, HubLifecycle.LIVE, at).thenCombine(entries(account, HubLifecycle.STAGED, at),
                (live, staged) -> new Edit(Map.of(HubLifecycle.LIVE, live, HubLifecycle.STAGED, staged), new ArrayList<>()));
    }

    private CompletionStage<List<PartitionId>> partitions(int group, String prefix, List<PartitionId> found) {
        String after = found.isEmpty() ? prefix : found.getLast().name();
        return store.partitions(group, PartitionKind.MAP, after, StoreLimits.MAX_PAGE_PARTITIONS).thenComposeAsync(page -> {
            List<PartitionId> wanted = page.stream().takeWhile(partition -> partition.name().startsWith(prefix)).toList();
            found.addAll(wanted);
            return wanted.size() < StoreLimits.MAX_PAGE_PARTITIONS ? CompletableFuture.completedStage(found)
                    : partitions(group, prefix, found);
        }, executor);
    }

    private CompletionStage<Optional<HubEntry>> find(HubName hub, HubLifecycle lifecycle) {
        return store.get(partition(hub.account()), lifecycle.key(hub.name()), ReadPoint.latest())
                .thenApplyAsync(row -> row.map(value -> HubRows.parse(HubEntry.parser(), value)), executor);
    }

    private CompletionStage<List<HubEntry>> entries(String account, HubLifecycle lifecycle, ReadPoint at) {
        return store.scan(partition(account), lifecycle.all(), at).thenApplyAsync(
                page -> page.rows().stream().map(row -> HubRows.parse(HubEntry.parser(), row.value())).toList(), executor);
    }

    private static boolean isAt(Optional<HubEntry> entry, long number) {
        return entry.filter(found -> found.getNumber() == number).isPresent();
    }
}
