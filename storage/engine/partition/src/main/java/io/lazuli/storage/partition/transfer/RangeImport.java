package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.RangeRow;
import io.lazuli.storage.partition.directory.RangeSharding;
import io.lazuli.storage.partition.directory.StagedName;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.directory.TableDirectoryReply;
import io.lazuli.storage.partition.directory.TableDirectoryRequest;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.range.RangeReply;
import io.lazuli.storage.partition.range.RangeRequest;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.partition.routing.RangeRoutes;
import io.lazuli.storage.partition.routing.RangeRoutes.RangedName;
import io.lazuli.storage.partition.routing.RangeSearch;
import io.lazuli.storage.partition.routing.ServiceFailures;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Fills a table or container that is <em>staged</em>, then gives it its name. A staged one has ranges that split and move as all
 * do, but no client finds it. Blob upkeep keeps the runs that it names and changes nothing in it. Nothing is metered as a
 * transaction. Needs format level 7.
 *
 * <p>Each call may be repeated, on any node. The methods block, and fail with {@link StorageException}:
 *
 * <ul>
 *   <li>TableNotFound, ContainerNotFound: it is not staged any more;
 *   <li>TableAlreadyExists, ContainerAlreadyExists, ContainerHoldsImmutableBlobs: see {@link #finishContainer};
 *   <li>InsufficientStorage;
 *   <li>ServerBusy, OperationTimedOut: the same call may succeed later.
 * </ul>
 */
public final class RangeImport {

    /** What has not been written to for so long is discarded. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final int MAX_REQUEST_ROWS = 2_000;
    /** The last row of a request may reach beyond it. */
    private static final int MAX_REQUEST_BYTES = 1 << 20;
    private static final int MAX_REMEMBERED_RANGES = 10_000;
    private static final Comparator<Row> BY_KEY_WITHOUT_TAG =
            (one, other) -> Arrays.compareUnsigned(one.key(), 1, one.key().length, other.key(), 1, other.key().length);

    /**
     * One import.
     *
     * @param name a {@link StagedName}
     * @param number the table's or container's, which it keeps
     */
    public record Staged(String account, String name, long number) {

        /** At most 300 characters. */
        public String text() {
            return account + " " + name + " " + number;
        }

        /** @throws IllegalArgumentException if that is no {@link #text} */
        public static Staged parse(String text) {
            String[] parts = text.split(" ", -1);
            if (parts.length != 3 || !StagedName.matches(parts[1])) {
                throw new IllegalArgumentException("not the handle of an import: " + text);
            }
            return new Staged(parts[0], parts[1], Long.parseLong(parts[2]));
        }
    }

    private final DirectoryKind kind;
    private final RowStore store;
    private final RangeSharding.Started started;
    private final PartitionCaller partitions;
    private final Duration requestTimeout;
    private final Clock clock;
    private final TableDirectoryReader reader;
    private final RangeSearch search;

    public RangeImport(DirectoryKind kind, ActorSystem<?> system, RowStore store, RangeSharding.Started started,
            PartitionCaller partitions, Duration requestTimeout, Clock clock) {
        this.kind = kind;
        this.store = store;
        this.started = started;
        this.partitions = partitions;
        this.requestTimeout = requestTimeout;
        this.clock = clock;
        this.reader = new TableDirectoryReader(kind, store, this::resume);
        RangeRoutes routes = new RangeRoutes(reader, MAX_REMEMBERED_RANGES, TableEntry::isStaged);
        this.search = new RangeSearch(system, routes, requestTimeout, this::resume);
    }

    /** @param version of a container that is deleted softly, otherwise null */
    public boolean exists(String account, String name, String version) {
        return find(account, name, version).isPresent();
    }

    Optional<TableEntry> find(String account, String name, String version) {
        return await(reader.find(kind.directoryOf(account), TableEntry.keyOf(name, version))).flatMap(TableEntry::exported);
    }

    /** Whether the name leads to what this import has made, and not to something that was created in its place. */
    public boolean hasName(Staged staged, String name, String version) {
        return await(reader.find(kind.directoryOf(staged.account()), TableEntry.keyOf(name, version)))
                .filter(entry -> entry.number() == staged.number()).isPresent();
    }

    /**
     * Stages an empty one, and discards what earlier imports of that name have left.
     *
     * @param version of a container that is to appear as deleted softly, otherwise null
     */
    public Staged begin(String account, String name, String version) {
        PartitionId directory = kind.directoryOf(account);
        await(abortAll(directory, StagedName.prefixOf(name, version)));
        String staged = StagedName.of(name, version, clock.epochMillis(), UUID.randomUUID());
        await(ask(directory, (id, replyTo) -> new TableDirectoryRequest.BeginImport(id, staged, replyTo)));
        return new Staged(account, staged, entry(account, staged).number());
    }

    /**
     * Puts rows, over those with the same keys. They may be of any span, in any order and of any number, and those of one blob
     * may come in several calls. All are durable at the end; a call that fails may have put some.
     *
     * @param rows keys with their tags
     * @param latestTicks the largest Timestamp, version, ETag or content id in them. The ranges give only larger ones afterwards
     */
    public void write(Staged staged, List<Row> rows, long latestTicks) {
        // A route that is remembered still works when the import is finished.
        entry(staged.account(), staged.name());
        List<Row> left = rows.stream().sorted(BY_KEY_WITHOUT_TAG).toList();
        RangedName name = new RangedName(staged.account(), staged.name());
        while (!left.isEmpty()) {
            List<Row> offered = left;
            int written = await(search.find(name, RangeRows.keyOf(left.getFirst().key()),
                    (range, timeout) -> send(range.partition(), firstOf(offered, range.high()), latestTicks, timeout)));
            left = left.subList(written, left.size());
        }
    }

    /** As many as one request to a range that ends at {@code high} takes. */
    private static List<RangeRequest.ImportedRow> firstOf(List<Row> rows, byte[] high) {
        List<RangeRequest.ImportedRow> first = new ArrayList<>();
        long bytes = 0;
        for (Row row : rows) {
            boolean beyond = high.length > 0 && Arrays.compareUnsigned(row.key(), 1, row.key().length, high, 0, high.length) >= 0;
            if (beyond || first.size() == MAX_REQUEST_ROWS || bytes >= MAX_REQUEST_BYTES) {
                break;
            }
            first.add(new RangeRequest.ImportedRow(row.key(), row.value()));
            bytes += row.key().length + row.value().length;
        }
        return first;
    }

    /** How many rows were put; empty if the range does not serve them. */
    private CompletionStage<Optional<Integer>> send(
            PartitionId range, List<RangeRequest.ImportedRow> rows, long latestTicks, Duration timeout) {
        String id = range.toString();
        return partitions.<RangeRequest, RangeReply>ask(
                        started.ranges(), replyTo -> new RangeRequest.Import(id, rows, latestTicks, replyTo), timeout)
                .thenApply(reply -> switch (reply) {
                    case RangeReply.Done done -> Optional.of(rows.size());
                    case RangeReply.Moved moved -> Optional.empty();
                    case RangeReply.Refused refused -> throw new StorageException(refused.error());
                    default -> throw new IllegalStateException("a range answered an import with " + reply);
                });
    }

    /** Makes the table appear. One of that name is destroyed if {@code replace}; otherwise TableAlreadyExists. */
    public void finishTable(Staged staged, String name, List<AccessPolicy> policies, boolean replace) {
        finish(staged, name, policies, null, replace);
    }

    /**
     * Makes the container appear, as deleted softly if its state has a version. One of that name and version is destroyed if
     * {@code replace}, unless it holds an immutable blob (ContainerHoldsImmutableBlobs); otherwise ContainerAlreadyExists. What
     * is refused stays staged.
     *
     * @param state kept as it is, but for its number. It must have the immutability mark if a blob has a policy or a legal hold
     */
    public void finishContainer(Staged staged, ContainerState state, boolean replace) {
        finish(staged, state.name(), List.of(), state, replace);
    }

    private void finish(Staged staged, String name, List<AccessPolicy> policies, ContainerState container, boolean replace) {
        await(ask(kind.directoryOf(staged.account()), (id, replyTo) -> new TableDirectoryRequest.FinishImport(
                id, staged.name(), staged.number(), name, policies, container, replace, replyTo)));
    }

    /** Does nothing if it is not staged any more. */
    public void abort(Staged staged) {
        await(abort(kind.directoryOf(staged.account()), staged.name()));
    }

    /** For an account that is being deleted. Does not block. */
    public CompletionStage<Void> abortAll(String account) {
        return ServiceFailures.inProtocol(abortAll(kind.directoryOf(account), StagedName.PREFIX));
    }

    private CompletionStage<Void> abortAll(PartitionId directory, String prefix) {
        return reader.staged(directory, prefix).thenCompose(entries -> {
            CompletionStage<Void> all = CompletableFuture.completedStage(null);
            for (TableEntry entry : entries) {
                all = all.thenCompose(done -> abort(directory, entry.name()));
            }
            return all;
        });
    }

    /** Discards in all accounts what has not been written to for {@link #ABANDONED_AFTER}. */
    public void abortAbandoned(long nowMillis) {
        for (List<String> page = await(reader.accounts("")); !page.isEmpty(); page = await(reader.accounts(page.getLast()))) {
            for (String account : page) {
                PartitionId directory = kind.directoryOf(account);
                await(reader.staged(directory, StagedName.PREFIX)).stream()
                        .filter(entry -> nowMillis - writtenMillis(directory, entry) > ABANDONED_AFTER.toMillis())
                        .forEach(entry -> await(abort(directory, entry.name())));
            }
        }
    }

    /** Each request of an import raises its range's number to the date at least. */
    private long writtenMillis(PartitionId directory, TableEntry entry) {
        long millis = StagedName.begunMillis(entry.name());
        for (RangeRow range : await(reader.ranges(directory, entry.number()))) {
            byte[] key = RangeRows.sizeKey(range.partition().name());
            RangeSize size = RangeSize.of(await(store.get(range.partition(), key, ReadPoint.latest())));
            millis = Math.max(millis, Ticks.toEpochMillis(size.latestTicks()));
        }
        return millis;
    }

    private CompletionStage<Void> abort(PartitionId directory, String staged) {
        return ask(directory, (id, replyTo) -> new TableDirectoryRequest.AbortImport(id, staged, replyTo));
    }

    boolean isStaged(Staged staged) {
        return await(reader.find(kind.directoryOf(staged.account()), staged.name())).filter(TableEntry::isStaged).isPresent();
    }

    private TableEntry entry(String account, String staged) {
        return await(reader.find(kind.directoryOf(account), staged)).filter(TableEntry::isStaged)
                .orElseThrow(() -> new StorageException(kind.notFound()));
    }

    private CompletionStage<Void> ask(
            PartitionId directory, BiFunction<String, ActorRef<TableDirectoryReply>, TableDirectoryRequest> request) {
        return partitions.<TableDirectoryRequest, TableDirectoryReply>ask(
                        started.directories(), replyTo -> request.apply(directory.toString(), replyTo), requestTimeout)
                .thenAccept(reply -> {
                    if (reply instanceof TableDirectoryReply.Refused refused) {
                        throw new StorageException(refused.error());
                    }
                });
    }

    /** Fire and forget: whoever sees the unfinished entry next asks again. */
    private void resume(PartitionId directory) {
        ask(directory, TableDirectoryRequest.Resume::new);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return Blocking.await(ServiceFailures.inProtocol(stage));
    }
}
