package io.lazuli.monitor.troubles;

import io.lazuli.role.delivery.QueueOptions;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One look at the queues of roles. It reads rows, so it wakes no queue and is not metered. One thread; blocks. */
final class QueueSurvey {

    /** Of all accounts together. */
    private static final int MAX_NAMES = 50_000;
    private static final int MAX_BACKLOGS = 4_000;
    private static final int NAMES_AT_ONCE = 1_000;
    private static final int BACKLOGS_AT_ONCE = 32;
    private static final int DIRECTORY_GROUP = 0;
    private static final Logger LOG = LoggerFactory.getLogger(QueueSurvey.class);

    /** @param existing the names of all queues of the account */
    record Queues(Set<String> existing, Map<String, QueueBacklog> backlogs) {}

    private final RowStore store;
    private final long nowMillis;
    /** They are not asked again, because each read would wait for its time-out. */
    private final Set<Integer> failedGroups = new HashSet<>();
    private int namesLeft = MAX_NAMES;
    private int backlogsLeft = MAX_BACKLOGS;
    private boolean complete = true;

    QueueSurvey(RowStore store, long nowMillis) {
        this.store = store;
        this.nowMillis = nowMillis;
    }

    /** Whether no limit was reached so far, and every read was answered. */
    boolean isComplete() {
        return complete;
    }

    /** Reads the backlogs of the wanted queues, and of all poison queues of the account. */
    Queues of(String account, Set<String> wanted) {
        Map<String, PartitionId> queues = directory(account);
        List<String> names = queues.keySet().stream()
                .filter(name -> wanted.contains(name) || name.endsWith(QueueOptions.POISON_SUFFIX)).sorted().toList();
        int count = Math.min(names.size(), backlogsLeft);
        complete &= count == names.size();
        backlogsLeft -= count;
        Map<String, QueueBacklog> backlogs = new HashMap<>();
        for (int from = 0; from < count; from += BACKLOGS_AT_ONCE) {
            List<String> round = new ArrayList<>(names.subList(from, Math.min(count, from + BACKLOGS_AT_ONCE)));
            complete &= !round.removeIf(name -> failedGroups.contains(queues.get(name).group()));
            List<CompletableFuture<QueueBacklog>> reads = round.stream()
                    .map(name -> inTime(QueueBacklog.read(store, queues.get(name), nowMillis).toCompletableFuture())).toList();
            for (int i = 0; i < round.size(); i++) {
                String name = round.get(i);
                await(reads.get(i), queues.get(name)).ifPresent(backlog -> backlogs.put(name, backlog));
            }
        }
        return new Queues(queues.keySet(), backlogs);
    }

    private Map<String, PartitionId> directory(String account) {
        PartitionId directory = new PartitionId(DIRECTORY_GROUP, PartitionKind.ACCOUNT, account);
        Map<String, PartitionId> queues = new HashMap<>();
        byte[] from = AccountRows.queueKey("");
        while (namesLeft > 0 && !failedGroups.contains(DIRECTORY_GROUP)) {
            RowRange range = RowRange.ascending(from, AccountRows.queuesEnd(), NAMES_AT_ONCE);
            Optional<RowPage> page =
                    await(inTime(store.scan(directory, range, ReadPoint.latest()).toCompletableFuture()), directory);
            for (Row row : page.map(RowPage::rows).orElse(List.of())) {
                DirectoryEntry entry = AccountRows.entryOf(row.value());
                if (entry.exists()) {
                    queues.put(DirectoryRows.nameOf(row.key()), entry.partition());
                }
                from = Arrays.copyOf(row.key(), row.key().length + 1);
                namesLeft--;
            }
            if (page.filter(RowPage::more).isEmpty()) {
                return queues;
            }
        }
        complete = false;
        return queues;
    }

    private static <T> CompletableFuture<T> inTime(CompletableFuture<T> read) {
        return read.orTimeout(TroubleSurvey.ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private <T> Optional<T> await(CompletableFuture<T> read, PartitionId partition) {
        return read.handle((answer, failure) -> {
            if (failure != null) {
                LOG.debug("{} cannot be read now: {}", partition, failure.toString());
            }
            return Optional.ofNullable(answer);
        }).join().or(() -> {
            complete = false;
            failedGroups.add(partition.group());
            return Optional.empty();
        });
    }
}
