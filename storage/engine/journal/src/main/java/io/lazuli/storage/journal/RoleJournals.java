package io.lazuli.storage.journal;

import com.typesafe.config.Config;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds the journals of deployments. A {@link JournalLocation} is stored before the first event and never changes, so groups
 * can be added at any time. Keeps nothing in memory.
 */
public final class RoleJournals {

    /** Marks the events of the supervisors of databases, which no deployment adopts. It never changes. */
    public static final int DATABASE_SERIALIZER_ID = 2_300_001;

    /**
     * @param groups that take new journals; not empty
     * @param reservedSerializerId marks the cloud's own events, which no deployment adopts
     */
    public record Needs(
            RowStore store, Supplier<List<Integer>> groups, IntSupplier formatLevel, int reservedSerializerId,
            RandomGenerator random, Executor executor) {}

    private final Needs needs;
    private final RowStore store;
    private final JournalSettings settings;

    public RoleJournals(Needs needs, Config config) {
        this.needs = needs;
        this.store = needs.store();
        this.settings = JournalSettings.of(config);
    }

    /**
     * Fences every earlier writer of the deployment's persistence id.
     *
     * @param trusted whether the code may use the shared ids while nodes of an earlier version do
     */
    public CompletionStage<RoleJournal> recover(String deployment, String persistenceId, boolean trusted) {
        return recover(deployment, persistenceId, trusted, true);
    }

    /** @param mayAdopt whether the deployment may get what any role has stored under that id before format level 6 */
    public CompletionStage<RoleJournal> recover(String deployment, String persistenceId, boolean trusted, boolean mayAdopt) {
        PartitionId locator = JournalLocation.ofId(deployment, persistenceId);
        PartitionId shared = PersistencePartition.of(persistenceId);
        return claim(locator, () -> {
            if (needs.formatLevel().getAsInt() < FormatLevel.ROLE_STATE) {
                return trusted ? CompletableFuture.completedFuture(shared) : CompletableFuture.failedFuture(
                        new IllegalStateException("not every node is known to support persistence; upgrade and start all"));
            }
            return (mayAdopt ? adopts(deployment, shared) : CompletableFuture.completedStage(false)).thenCompose(adopted ->
                    settle(locator, adopted ? new JournalLocation(shared, persistenceId) : fresh(deployment, persistenceId)));
        }).thenCompose(this::open);
    }

    /** Fences every earlier holder of a shard, whose keys share one partition. */
    public CompletionStage<ClaimedRows> claimShard(String deployment, String shard) {
        return claimShard(deployment, shard, needs.random().nextInt());
    }

    /** @param position chooses the group of a new shard, as by {@link #groupAt} among those that have room */
    public CompletionStage<ClaimedRows> claimShard(String deployment, String shard, int position) {
        PartitionId locator = JournalLocation.ofShard(deployment, shard);
        return claim(locator, () -> settle(locator, fresh(deployment, shard, position)));
    }

    /** Any number is a position. Successive ones take the groups in turn. */
    public static int groupAt(int position, List<Integer> groups) {
        return groups.get(Math.floorMod(position, groups.size()));
    }

    /** For reading a shard beside its holder. Empty if it was never claimed. Stores nothing. */
    public CompletionStage<Optional<UnclaimedRows>> findShard(String deployment, String shard) {
        return store.get(JournalLocation.ofShard(deployment, shard), JournalLocation.KEY, ReadPoint.latest()).thenApplyAsync(
                row -> row.map(value -> new UnclaimedRows(store, JournalLocation.decode(value).partition(), needs.executor())),
                needs.executor());
    }

    /** The journal in these rows. */
    public CompletionStage<RoleJournal> open(ClaimedRows rows) {
        return RoleJournal.open(rows, settings);
    }

    private CompletionStage<ClaimedRows> claim(PartitionId locator, Supplier<CompletionStage<PartitionId>> ifUnknown) {
        return store.get(locator, JournalLocation.KEY, ReadPoint.latest())
                .thenComposeAsync(row -> row.isEmpty() ? ifUnknown.get()
                        : CompletableFuture.completedFuture(JournalLocation.decode(row.get()).partition()), needs.executor())
                .thenCompose(partition -> ClaimedRows.claim(store, partition, needs.executor()));
    }

    private JournalLocation fresh(String deployment, String name) {
        return fresh(deployment, name, needs.random().nextInt());
    }

    private JournalLocation fresh(String deployment, String name, int position) {
        RandomGenerator random = needs.random();
        return JournalLocation.fresh(
                groupAt(position, needs.groups().get()), deployment, new UUID(random.nextLong(), random.nextLong()), name);
    }

    private CompletionStage<PartitionId> settle(PartitionId locator, JournalLocation proposed) {
        return putIfAbsent(locator, proposed.encode()).thenApply(value -> JournalLocation.decode(value).partition());
    }

    /** A shared id with data belongs to the first deployment that asks. */
    private CompletionStage<Boolean> adopts(String deployment, PartitionId shared) {
        byte[] name = deployment.getBytes(StandardCharsets.UTF_8);
        return isOfRole(shared).thenCompose(ofRole -> ofRole
                ? putIfAbsent(JournalLocation.ownerOf(shared), name).thenApply(owner -> Arrays.equals(owner, name))
                : CompletableFuture.completedFuture(false));
    }

    /** Told by the payloads, since a role may have chosen an id that looks like one of the cloud's. */
    private CompletionStage<Boolean> isOfRole(PartitionId shared) {
        CompletionStage<Optional<Integer>> ofEvent = lastRow(shared, JournalKeys.event(0), JournalKeys.header())
                .thenApply(row -> row.map(value -> StoredEvent.decode(value).payload().serializerId()));
        CompletionStage<Optional<Integer>> ofSnapshot = lastRow(shared, JournalKeys.snapshot(0), JournalKeys.snapshotsEnd())
                .thenApply(row -> row.map(value -> StoredSnapshot.decode(value).serializerId()));
        return ofEvent.thenCombine(ofSnapshot, (event, snapshot) ->
                event.or(() -> snapshot).filter(id -> id != needs.reservedSerializerId() && id != DATABASE_SERIALIZER_ID)
                        .isPresent());
    }

    private CompletionStage<Optional<byte[]>> lastRow(PartitionId partition, byte[] from, byte[] to) {
        return store.scan(partition, new RowRange(from, to, 1, StoreLimits.MAX_PAGE_BYTES, true), ReadPoint.latest())
                .thenApplyAsync(page -> page.rows().stream().findFirst().map(Row::value), needs.executor());
    }

    /** Of two at the same time one is fenced, and fails. @return the value that stands */
    private CompletionStage<byte[]> putIfAbsent(PartitionId partition, byte[] value) {
        return ClaimedRows.claim(store, partition, needs.executor()).thenCompose(rows -> rows.get(JournalLocation.KEY)
                .thenCompose(known -> known.isPresent() ? CompletableFuture.completedFuture(known.get())
                        : rows.commit(List.of(new RowOp.Put(JournalLocation.KEY, value))).thenApply(done -> value)));
    }
}
