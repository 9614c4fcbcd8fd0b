package io.lazuli.monitor.charts;

import io.lazuli.api.ApiJson;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Work;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.queue.QueueBacklog;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the nodes, the controller and the store for a {@link CloudReading}. It wakes no queue. It blocks. */
record CloudReader(DiagnosisOperations informants, FabricService fabric, RowStore store, String homeAccount, Clock clock) {

    static final long ANSWER_TIMEOUT_MILLIS = 3_000;

    /** The lengths of further ones are unknown. */
    private static final int MAX_QUEUES = 500;
    private static final int QUEUES_AT_ONCE = 32;
    /** No further queues are read after it, so that a slow store does not hold up the other figures. */
    private static final long MAX_QUEUES_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int DIRECTORY_GROUP = 0;
    private static final Logger LOG = LoggerFactory.getLogger(CloudReader.class);

    private record QueueName(String account, String queue) {}

    CloudReading read() {
        long nanos = clock.nanos();
        Map<String, CompletableFuture<Optional<NodeReading>>> asked = new HashMap<>();
        informants.formatLevels().keySet().forEach(node -> asked.put(node, inTime(node,
                informants.ask(node, NodeReading.TOPIC, "", 0).thenApply(text -> ApiJson.read(text, NodeReading.class)))));
        var deployments = inTime("the deployments", fabric.deployments());
        Map<RoleKey, CloudReading.QueueLength> queues =
                queues(inTime("the roles' queues", fabric.work()).join().orElse(List.of()));
        Map<String, NodeReading> nodes = new HashMap<>();
        asked.forEach((node, answer) -> answer.join().ifPresent(reading -> nodes.put(node, reading)));
        return new CloudReading(nanos, nodes, deployments.join(), queues);
    }

    private Map<RoleKey, CloudReading.QueueLength> queues(List<Work> works) {
        Map<RoleKey, QueueName> names = new HashMap<>();
        works.forEach(work -> work.receivers().forEach(receiver -> names.put(new RoleKey(work.deployment(), receiver.role()),
                new QueueName(work.account().isEmpty() ? homeAccount : work.account(), receiver.queue()))));
        List<QueueName> wanted = names.values().stream().distinct().limit(MAX_QUEUES).toList();
        Map<QueueName, OptionalLong> lengths = new HashMap<>();
        long startNanos = clock.nanos();
        for (int from = 0; from < wanted.size() && clock.nanos() - startNanos < MAX_QUEUES_NANOS; from += QUEUES_AT_ONCE) {
            List<QueueName> round = wanted.subList(from, Math.min(wanted.size(), from + QUEUES_AT_ONCE));
            var reads = round.stream().map(name -> inTime(name.toString(), length(name))).toList();
            for (int i = 0; i < round.size(); i++) {
                QueueName name = round.get(i);
                reads.get(i).join().ifPresent(length -> lengths.put(name, length));
            }
        }
        names.values().removeIf(name -> OptionalLong.empty().equals(lengths.get(name)));
        Map<RoleKey, CloudReading.QueueLength> queues = new HashMap<>();
        names.forEach((role, name) -> queues.put(role,
                new CloudReading.QueueLength(name.account(), name.queue(), lengths.getOrDefault(name, OptionalLong.empty()))));
        return queues;
    }

    /** Empty if the queue does not exist, since the role's code may have chosen another. */
    private CompletionStage<OptionalLong> length(QueueName name) {
        PartitionId directory = new PartitionId(DIRECTORY_GROUP, PartitionKind.ACCOUNT, name.account());
        return store.get(directory, AccountRows.queueKey(name.queue()), ReadPoint.latest())
                .thenCompose(row -> row.map(AccountRows::entryOf).filter(DirectoryEntry::exists)
                        .map(entry -> QueueBacklog.read(store, entry.partition(), clock.epochMillis())
                                .thenApply(backlog -> OptionalLong.of(backlog.messages())))
                        .orElseGet(() -> CompletableFuture.completedStage(OptionalLong.empty())));
    }

    static <T> CompletableFuture<Optional<T>> inTime(String what, CompletionStage<T> call) {
        return call.toCompletableFuture().copy().orTimeout(ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .handle((answer, failure) -> {
                    if (failure != null) {
                        LOG.debug("the charts lack a reading of {}: {}", what, Failures.cause(failure).toString());
                    }
                    return Optional.ofNullable(answer);
                });
    }
}
