package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.queue.QueueBacklog;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Surveys the queues of the cloud from their rows, so also those that nobody uses any more. Blocks. */
final class QueueSamples implements Consumer<Samples> {

    private static final int MAX_QUEUES = 20_000;
    private static final int QUEUES_AT_ONCE = 32;
    /** The store waits longer for a leader than a scrape waits for this source. */
    private static final int READ_TIMEOUT_SECONDS = 3;
    private static final int DIRECTORY_GROUP = 0;
    private static final QueueName OTHER = new QueueName(Busiest.OTHER, Busiest.OTHER);

    private record QueueName(String account, String queue) {}

    private record Read(PartitionId partition, CompletableFuture<QueueBacklog> backlog) {}

    private final RowStore store;
    private final BooleanSupplier responsible;
    private final int maxNames;
    private final Clock clock;
    private Map<QueueName, QueueBacklog> before = Map.of();

    QueueSamples(RowStore store, BooleanSupplier responsible, int maxNames, Clock clock) {
        this.store = store;
        this.responsible = responsible;
        this.maxNames = maxNames;
        this.clock = clock;
    }

    @Override
    public void accept(Samples samples) {
        if (!responsible.getAsBoolean()) {
            before = Map.of();
            return;
        }
        Map<QueueName, QueueBacklog> queues = survey();
        Map<QueueName, Long> loads = new LinkedHashMap<>();
        queues.forEach((name, now) ->
                loads.put(name, now.messages() + Math.max(0, now.puts() - before.getOrDefault(name, now).puts())));
        before = queues;
        Set<QueueName> named = Set.copyOf(Busiest.top(loads, maxNames));
        Map<QueueName, QueueBacklog> shown = new HashMap<>();
        queues.forEach((name, backlog) -> shown.merge(named.contains(name) ? name : OTHER, backlog, (a, b) -> new QueueBacklog(
                a.messages() + b.messages(), a.puts() + b.puts(), Math.max(a.oldestAgeMillis(), b.oldestAgeMillis()))));
        samples.gauge("lazuli.queues", "Queues that were surveyed, at most about " + MAX_QUEUES, queues.size());
        shown.forEach((name, backlog) -> {
            String[] labels = {"account", name.account(), "queue", name.queue()};
            samples.gauge("lazuli.queue.messages", "Messages, visible or not", backlog.messages(), labels);
            samples.gauge("lazuli.queue.oldest.message.age.seconds", "0 if none waits", backlog.oldestAgeMillis() / 1e3, labels);
        });
    }

    private Map<QueueName, QueueBacklog> survey() {
        Map<QueueName, QueueBacklog> queues = new LinkedHashMap<>();
        Set<Integer> failedGroups = new HashSet<>();
        List<PartitionId> accounts = List.of();
        do {
            String after = accounts.isEmpty() ? "" : accounts.getLast().name();
            accounts = store.partitions(DIRECTORY_GROUP, PartitionKind.ACCOUNT, after, StoreLimits.MAX_PAGE_PARTITIONS)
                    .toCompletableFuture().join();
            accounts.forEach(account -> survey(account, queues, failedGroups));
        } while (accounts.size() == StoreLimits.MAX_PAGE_PARTITIONS);
        return queues;
    }

    /** A group that has failed is not asked again, because each page would wait for its time-out. */
    private void survey(PartitionId account, Map<QueueName, QueueBacklog> queues, Set<Integer> failedGroups) {
        byte[] from = AccountRows.queueKey("");
        boolean more = true;
        while (more && queues.size() < MAX_QUEUES) {
            RowRange range = RowRange.ascending(from, AccountRows.queuesEnd(), QUEUES_AT_ONCE);
            RowPage page = store.scan(account, range, ReadPoint.latest()).toCompletableFuture().join();
            Map<QueueName, Read> reads = new LinkedHashMap<>();
            for (Row row : page.rows()) {
                DirectoryEntry entry = AccountRows.entryOf(row.value());
                if (entry.exists() && !failedGroups.contains(entry.partition().group())) {
                    reads.put(new QueueName(account.name(), DirectoryRows.nameOf(row.key())),
                            new Read(entry.partition(), QueueBacklog.read(store, entry.partition(), clock.epochMillis())
                                    .toCompletableFuture().orTimeout(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS)));
                }
                from = Arrays.copyOf(row.key(), row.key().length + 1);
            }
            reads.forEach((name, read) -> {
                try {
                    queues.put(name, read.backlog().join());
                } catch (CompletionException e) {
                    failedGroups.add(read.partition().group());
                }
            });
            more = page.more();
        }
    }
}
