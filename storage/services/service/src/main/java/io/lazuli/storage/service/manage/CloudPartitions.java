package io.lazuli.storage.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.storage.PartitionApi.Kind;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.queue.QueueBacklog;
import io.lazuli.storage.partition.queue.QueueService.QueueEntry;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.partition.table.TableService.RangeInfo;
import io.lazuli.storage.partition.table.TableService.TableListing;
import io.lazuli.storage.service.manage.AccountOperations.AccountInfo;
import io.lazuli.storage.service.manage.AccountOperations.AccountPage;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The ranges of all accounts' tables, containers and queues, asked of the accounts' directories one after the other. Keeps
 * nothing.
 */
public final class CloudPartitions implements PartitionView {

    /** Accounts that one page looks at, most of which may have no table. */
    private static final int MAX_ACCOUNTS = 200;
    private static final int MAX_KEY_CHARS = 120;
    private static final int MAX_SIZE_READS = 1_000;
    private static final long SIZE_TIMEOUT_MILLIS = 2_000;
    private static final int NOT_FOUND = 404;

    private final Partitions.Services services;
    private final RowStore rows;
    private final Clock clock;
    private final AccountOperations accounts;
    private final LeaderBoard leaders;
    private final Predicate<String> shown;

    public CloudPartitions(Partitions.Services services, RowStore rows, AccountOperations accounts, LeaderBoard leaders,
            Clock clock) {
        this(services, rows, accounts, leaders, clock, account -> true);
    }

    private CloudPartitions(Partitions.Services services, RowStore rows, AccountOperations accounts, LeaderBoard leaders,
            Clock clock, Predicate<String> shown) {
        this.services = services;
        this.rows = rows;
        this.clock = clock;
        this.accounts = accounts;
        this.leaders = leaders;
        this.shown = shown;
    }

    @Override
    public PartitionView only(Predicate<String> wanted) {
        return new CloudPartitions(services, rows, accounts, leaders, clock, shown.and(wanted));
    }

    /** @param marker {@code account/table}, the lower-case name of the table that the page starts with, or empty */
    @Override
    public CompletionStage<PartitionPage> ranges(Kind kind, String marker, int maxTables) {
        int slash = marker.indexOf('/');
        if (!marker.isEmpty() && slash < 0) {
            return CompletableFuture.failedStage(
                    new ApiException(400, "InvalidRequest", "'marker' is none that this API has given"));
        }
        String account = slash < 0 ? "" : marker.substring(0, slash);
        return shownAccounts(account, new ArrayList<>()).thenCompose(page -> {
            String table = !page.accounts().isEmpty() && page.accounts().getFirst().name().equals(account)
                    ? marker.substring(slash + 1) : "";
            return new Walk(kind, page, maxTables).from(0, table);
        }).thenCompose(this::withStoredSizes)
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(StorageFailures.forAdmin(failure)));
    }

    private CompletionStage<AccountPage> shownAccounts(String from, List<AccountInfo> found) {
        return accounts.list(from, MAX_ACCOUNTS + 1).thenCompose(page -> {
            page.accounts().stream().filter(account -> shown.test(account.name())).forEach(found::add);
            if (found.size() > MAX_ACCOUNTS) {
                return CompletableFuture.completedStage(
                        new AccountPage(found.subList(0, MAX_ACCOUNTS), Optional.of(found.get(MAX_ACCOUNTS).name())));
            }
            return page.nextMarker().map(next -> shownAccounts(next, found))
                    .orElseGet(() -> CompletableFuture.completedStage(new AccountPage(found, Optional.empty())));
        });
    }

    /** A directory knows no size of a range that has not been in use lately. Its row does, and reading that wakes nobody. */
    private CompletionStage<PartitionPage> withStoredSizes(PartitionPage page) {
        List<CompletableFuture<RangeStatus>> ranges = new ArrayList<>();
        int reads = 0;
        for (RangeStatus range : page.ranges()) {
            boolean unknown = range.bytes() == 0 && PartitionId.parse(range.partition()).kind().isRange();
            ranges.add(unknown && reads++ < MAX_SIZE_READS ? withStoredSize(range) : CompletableFuture.completedFuture(range));
        }
        return CompletableFuture.allOf(ranges.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> new PartitionPage(ranges.stream().map(CompletableFuture::join).toList(), page.nextMarker()));
    }

    private CompletableFuture<RangeStatus> withStoredSize(RangeStatus range) {
        PartitionId partition = PartitionId.parse(range.partition());
        return rows.get(partition, RangeRows.sizeKey(partition.name()), ReadPoint.latest()).toCompletableFuture()
                .thenApply(RangeSize::of).thenApply(size -> new RangeStatus(
                        range.account(), range.table(), range.partition(), range.low(), range.high(), range.group(), range.node(),
                        range.state(), size.entities(), size.bytes(), range.writesPerSecond(), range.readsPerSecond()))
                .exceptionally(unavailable -> range).completeOnTimeout(range, SIZE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** One page: account by account until it has all tables that it may. */
    private final class Walk {

        private final Kind kind;
        private final AccountPage page;
        private final List<RangeStatus> found = new ArrayList<>();
        private int room;

        private Walk(Kind kind, AccountPage page, int room) {
            this.kind = kind;
            this.page = page;
            this.room = room;
        }

        private CompletionStage<PartitionPage> from(int account, String table) {
            if (account == page.accounts().size()) {
                return CompletableFuture.completedStage(new PartitionPage(found, page.nextMarker().map(next -> next + "/")));
            }
            String name = page.accounts().get(account).name();
            if (room == 0) {
                return CompletableFuture.completedStage(new PartitionPage(found, Optional.of(name + "/" + table)));
            }
            return names(kind, name, table, room).thenCompose(listing -> ranges(name, listing, 0).thenCompose(done -> {
                room -= listing.names().size();
                return listing.next() == null ? from(account + 1, "") : from(account, listing.next());
            }));
        }

        private CompletionStage<Void> ranges(String account, TableListing listing, int table) {
            if (table == listing.names().size()) {
                return CompletableFuture.completedStage(null);
            }
            String name = listing.names().get(table);
            return rangesOf(kind, account, name).thenCompose(ranges -> {
                ranges.forEach(range -> found.add(status(account, name, range)));
                return ranges(account, listing, table + 1);
            });
        }
    }

    private CompletionStage<TableListing> names(Kind kind, String account, String from, int maxNames) {
        return switch (kind) {
            case TABLES -> services.tables().listTables(account, from, null, maxNames);
            case CONTAINERS -> services.blobs().listContainers(account, "", from.isEmpty() ? null : from, maxNames, false)
                    .thenApply(page ->
                            new TableListing(page.containers().stream().map(ContainerState::name).toList(), page.next()));
            case QUEUES -> services.queues().listQueues(account, "", from, maxNames, false).thenApply(page -> new TableListing(
                    page.queues().stream().map(QueueEntry::name).toList(), page.nextMarker().isEmpty()
                            ? null : page.nextMarker()));
        };
    }

    /** From the rows, so that the queue's actor may sleep on. */
    private CompletionStage<List<RangeInfo>> queue(String account, String queue) {
        PartitionId directory = new PartitionId(0, PartitionKind.ACCOUNT, account);
        return rows.get(directory, AccountRows.queueKey(queue), ReadPoint.latest()).thenCompose(row -> row
                .map(AccountRows::entryOf).filter(DirectoryEntry::exists)
                .map(entry -> QueueBacklog.read(rows, entry.partition(), clock.epochMillis())
                        .thenApply(backlog -> List.of(new RangeInfo(
                        entry.partition().toString(), new byte[0], null, entry.state().name().toLowerCase(Locale.ROOT),
                        backlog.messages(), 0, 0, 0))))
                .orElseGet(() -> CompletableFuture.completedStage(List.of())));
    }

    /** None if the table was deleted after it was listed. */
    private CompletionStage<List<RangeInfo>> rangesOf(Kind kind, String account, String table) {
        CompletionStage<List<RangeInfo>> ranges = switch (kind) {
            case TABLES -> services.tables().ranges(account, table);
            case CONTAINERS -> services.containerRanges().of(account, table);
            case QUEUES -> queue(account, table);
        };
        return ranges.exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof StorageException storage && storage.error().status() == NOT_FOUND
                        ? CompletableFuture.completedStage(List.of()) : CompletableFuture.failedStage(Failures.cause(failure)));
    }

    private RangeStatus status(String account, String table, RangeInfo range) {
        int group = PartitionId.parse(range.partition()).group();
        return new RangeStatus(
                account, table, range.partition(), readable(range.low()), readable(range.high()), group,
                leaders.leaderOf(group).map(leader -> leader.node().value()), range.state(), range.entities(), range.bytes(),
                range.writesPerSecond(), range.readsPerSecond());
    }

    /** A boundary is a partition key in UTF-8; a long one is cut. */
    private static String readable(byte[] boundary) {
        String text = boundary == null ? "" : new String(boundary, StandardCharsets.UTF_8);
        return text.length() <= MAX_KEY_CHARS ? text : text.substring(0, MAX_KEY_CHARS - 1) + "…";
    }
}
