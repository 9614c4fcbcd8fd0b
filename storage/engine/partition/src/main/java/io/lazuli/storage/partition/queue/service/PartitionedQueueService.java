package io.lazuli.storage.partition.queue.service;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.directory.queues.AccountReply;
import io.lazuli.storage.partition.directory.queues.AccountRequest;
import io.lazuli.storage.partition.directory.queues.Directory;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.queue.QueueReply;
import io.lazuli.storage.partition.queue.QueueRequest;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.partition.queue.service.RouteCache.QueueName;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.partition.routing.PropertiesChange;
import io.lazuli.storage.partition.routing.ServiceFailures;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The queue service on one node: finds the partition of a queue in the account's directory, remembers the way, and asks. A
 * partition that answers {@link QueueReply.Moved} is not the queue's any more (it is in another group, or it was deleted, perhaps
 * created anew): the way is looked up again, linearizably, and the request is repeated there, up to {@value #MAX_WAYS} times.
 * Keeps no other state.
 */
public final class PartitionedQueueService implements QueueService {

    /** Every account's directory is in this group. */
    private static final int ACCOUNT_GROUP = 0;

    /** A partition that crashes tells nobody; its successor is asked after this and {@link #ANSWER_MILLIS}. */
    private static final long MAX_WAIT_AT_PARTITION_MILLIS = 5_000;
    /** By how much the answer to a wait may be late: two ticks of the partition. */
    private static final long ANSWER_MILLIS = 2_000;

    /** Each further one takes that the queue has moved once more meanwhile. */
    private static final int MAX_WAYS = 8;

    /** A partition's answer, and the entry by which it was found. */
    private record Answer(DirectoryEntry entry, QueueReply reply) {}

    private final Directory directory;
    private final RouteCache routes;
    private final ActorRef<QueueRequest> queues;
    private final ActorRef<AccountRequest> accounts;
    private final Duration requestTimeout;
    private final PartitionCaller partitions;
    private final FormatLevel level;

    /** @param maxRoutes queues whose partition is remembered */
    public PartitionedQueueService(RowStore store, ActorRef<QueueRequest> queues, ActorRef<AccountRequest> accounts,
            PartitionCaller partitions, Duration requestTimeout, int maxRoutes) {
        this.level = store.formatLevel();
        this.directory = new Directory(store, this::resume);
        this.routes = new RouteCache(maxRoutes);
        this.queues = queues;
        this.accounts = accounts;
        this.requestTimeout = requestTimeout;
        this.partitions = partitions;
    }

    @Override
    public CompletionStage<QueueListing> listQueues(
            String account, String prefix, String marker, int maxResults, boolean includeMetadata) {
        return ServiceFailures.inProtocol(directory.list(partitionOf(account), prefix, marker, maxResults, includeMetadata));
    }

    @Override
    public CompletionStage<Boolean> createQueue(String account, String queue, Map<String, String> metadata) {
        long call = partitions.newCall();
        return askAccount(account, (id, replyTo) -> new AccountRequest.CreateQueue(id, queue, metadata, replyTo, call))
                .thenApply(reply -> ((AccountReply.Created) reply).isNew());
    }

    @Override
    public CompletionStage<Void> deleteQueue(String account, String queue) {
        long call = partitions.newCall();
        return done(askAccount(account, (id, replyTo) -> new AccountRequest.DeleteQueue(id, queue, replyTo, call)));
    }

    @Override
    public CompletionStage<QueueProperties> getProperties(String account, String queue) {
        return askResolved(new QueueName(account, queue), Optional.empty(), MAX_WAYS, requestTimeout, QueueRequest.Count::new)
                .thenApply(answer -> new QueueProperties(
                        answer.entry.metadata(), ((QueueReply.Counted) answer.reply).messageCount()));
    }

    @Override
    public CompletionStage<Void> setMetadata(String account, String queue, Map<String, String> metadata) {
        long call = partitions.newCall();
        return done(askAccount(account, (id, replyTo) -> new AccountRequest.SetMetadata(id, queue, metadata, replyTo, call)));
    }

    @Override
    public CompletionStage<List<AccessPolicy>> getAccessPolicies(String account, String queue) {
        return entry(account, queue).thenCompose(entry -> entry.exists()
                ? CompletableFuture.completedStage(entry.policies())
                : askPartition(entry.partition().toString(), requestTimeout, QueueRequest.Count::new)
                        .thenCompose(PartitionedQueueService::answered).thenApply(serving -> entry.policies()));
    }

    @Override
    public CompletionStage<Void> setAccessPolicies(String account, String queue, List<AccessPolicy> policies) {
        long call = partitions.newCall();
        return done(askAccount(account,
                (id, replyTo) -> new AccountRequest.SetAccessPolicies(id, queue, policies, replyTo, call)));
    }

    @Override
    public CompletionStage<ServiceProperties> getServiceProperties(String account) {
        return ServiceFailures.inProtocol(directory.serviceProperties(partitionOf(account)));
    }

    @Override
    public CompletionStage<ServiceProperties> changeServiceProperties(String account, UnaryOperator<ServiceProperties> change) {
        return new PropertiesChange(() -> getServiceProperties(account), (expected, changed) -> {
            long call = partitions.newCall();
            return askAccount(account,
                    (id, replyTo) -> new AccountRequest.SetServiceProperties(id, expected, changed, replyTo, call))
                    .thenApply(reply -> reply instanceof AccountReply.Done);
        }).make(change);
    }

    @Override
    public CompletionStage<EnqueuedMessage> put(String account, String queue, MessageDraft draft) {
        long call = partitions.newCall();
        // The error of a poison message is dropped while a node might be unable to read it.
        MessageDraft readable = level.hasReached(FormatLevel.ROLE_STATE) ? draft
                : new MessageDraft(draft.text(), draft.timeToLiveMillis(), draft.visibilityTimeoutMillis());
        return askQueue(account, queue, (id, replyTo) -> new QueueRequest.Put(id, readable, replyTo, call))
                .thenApply(reply -> ((QueueReply.Enqueued) reply).message());
    }

    @Override
    public CompletionStage<List<QueueMessage>> receive(String account, String queue, int count, long visibilityTimeoutMillis) {
        long call = partitions.newCall();
        return askQueue(account, queue,
                (id, replyTo) -> new QueueRequest.Receive(id, count, visibilityTimeoutMillis, replyTo, call))
                .thenApply(reply -> ((QueueReply.Messages) reply).messages());
    }

    @Override
    public CompletionStage<Void> awaitMessage(String account, String queue, long maxWaitMillis) {
        long waitMillis = Math.min(maxWaitMillis, MAX_WAIT_AT_PARTITION_MILLIS);
        if (waitMillis <= 0) {
            return CompletableFuture.completedStage(null);
        }
        Duration timeout = Duration.ofMillis(waitMillis + ANSWER_MILLIS);
        return askQueue(account, queue, timeout, (id, replyTo) -> new QueueRequest.Peek(id, 1, replyTo, waitMillis))
                .thenApply(reply -> ((QueueReply.Messages) reply).messages().isEmpty())
                .exceptionally(failure -> false)
                .thenCompose(empty -> awaitMessage(account, queue, empty ? maxWaitMillis - waitMillis : 0));
    }

    @Override
    public CompletionStage<List<QueueMessage>> peek(String account, String queue, int count) {
        return askQueue(account, queue, (id, replyTo) -> new QueueRequest.Peek(id, count, replyTo))
                .thenApply(reply -> ((QueueReply.Messages) reply).messages());
    }

    @Override
    public CompletionStage<UpdatedMessage> update(
            String account, String queue, String messageId, String popReceipt, byte[] text, long visibilityTimeoutMillis) {
        long call = partitions.newCall();
        return askQueue(account, queue,
                (id, replyTo) -> new QueueRequest.Update(id, messageId, popReceipt, text, visibilityTimeoutMillis, replyTo, call))
                .thenApply(reply -> ((QueueReply.Updated) reply).message());
    }

    @Override
    public CompletionStage<UpdatedMessage> release(
            String account, String queue, String messageId, String popReceipt, long visibilityTimeoutMillis) {
        long call = partitions.newCall();
        return askQueue(account, queue, (id, replyTo) ->
                new QueueRequest.Update(id, messageId, popReceipt, null, visibilityTimeoutMillis, replyTo, call, true))
                .thenApply(reply -> ((QueueReply.Updated) reply).message());
    }

    @Override
    public CompletionStage<Void> delete(String account, String queue, String messageId, String popReceipt) {
        long call = partitions.newCall();
        return done(askQueue(account, queue, (id, replyTo) -> new QueueRequest.Delete(id, messageId, popReceipt, replyTo, call)));
    }

    @Override
    public CompletionStage<Void> clear(String account, String queue) {
        long call = partitions.newCall();
        return done(askQueue(account, queue, (id, replyTo) -> new QueueRequest.Clear(id, replyTo, call)));
    }

    /** Completes with a reply that is neither Refused nor Moved. */
    private CompletionStage<QueueReply> askQueue(
            String account, String queue, BiFunction<String, ActorRef<QueueReply>, QueueRequest> request) {
        return askQueue(account, queue, requestTimeout, request);
    }

    private CompletionStage<QueueReply> askQueue(
            String account, String queue, Duration timeout, BiFunction<String, ActorRef<QueueReply>, QueueRequest> request) {
        QueueName name = new QueueName(account, queue);
        Optional<String> known = routes.get(name);
        if (known.isEmpty()) {
            return askResolved(name, known, MAX_WAYS, timeout, request).thenApply(Answer::reply);
        }
        return askPartition(known.get(), timeout, request).thenCompose(reply -> {
            if (reply instanceof QueueReply.Moved) {
                routes.forget(name, known.get());
                return askResolved(name, known, MAX_WAYS, timeout, request).thenApply(Answer::reply);
            }
            return answered(reply);
        });
    }

    /**
     * Looks the queue up and asks it. A change keeps its name, so the queue recognises it wherever it is.
     *
     * @param left the partition that has just said that the queue is not there, empty if none has
     * @param ways how often it may yet be looked up
     */
    private CompletionStage<Answer> askResolved(QueueName name, Optional<String> left, int ways, Duration timeout,
            BiFunction<String, ActorRef<QueueReply>, QueueRequest> request) {
        return entry(name.account(), name.queue()).thenCompose(entry -> {
            String partition = placeOf(entry, left);
            if (left.filter(partition::equals).isPresent()) {
                return failed(new QueueReply.Moved());
            }
            // The way to a target is not remembered: it serves only when the account has gone on, and each look-up wakes that.
            if (partition.equals(entry.partition().toString())) {
                routes.put(name, partition);
            }
            return askPartition(partition, timeout, request).thenCompose(reply -> {
                if (reply instanceof QueueReply.Moved && ways > 1) {
                    routes.forget(name, partition);
                    return askResolved(name, Optional.of(partition), ways - 1, timeout, request);
                }
                return answered(left.isPresent() ? elsewhere(reply) : reply).thenApply(answer -> new Answer(entry, answer));
            });
        });
    }

    /** Of a partition that does not serve yet, or no more: it cannot say whether the one before has done it. */
    private static QueueReply elsewhere(QueueReply reply) {
        return reply instanceof QueueReply.Moved || reply instanceof QueueReply.Refused refused && refused.askAgain()
                ? new QueueReply.Refused(StorageErrorCode.OPERATION_TIMED_OUT)
                : reply;
    }

    /** The entry was read after {@code left} had answered. So if that is where the queue moves from, it has moved. */
    private static String placeOf(DirectoryEntry entry, Optional<String> left) {
        String partition = entry.partition().toString();
        return entry.target().filter(target -> left.filter(partition::equals).isPresent())
                .map(PartitionId::toString).orElse(partition);
    }

    private CompletionStage<QueueReply> askPartition(
            String partition, Duration timeout, BiFunction<String, ActorRef<QueueReply>, QueueRequest> request) {
        return ServiceFailures.inProtocol(partitions.<QueueRequest, QueueReply>ask(
                queues, replyTo -> request.apply(partition, replyTo), timeout));
    }

    Directory directory() {
        return directory;
    }

    CompletionStage<AccountReply> askAccount(String account,
            BiFunction<String, ActorRef<AccountReply>, AccountRequest> request) {
        String partition = partitionOf(account).toString();
        return ServiceFailures.inProtocol(partitions.<AccountRequest, AccountReply>ask(
                accounts, replyTo -> request.apply(partition, replyTo), requestTimeout))
                .thenCompose(reply -> reply instanceof AccountReply.Refused refused
                        ? CompletableFuture.failedStage(new StorageException(refused.error()))
                        : CompletableFuture.completedStage(reply));
    }

    /** Fire and forget: whoever sees the unfinished entry next asks again. */
    private void resume(PartitionId account) {
        askAccount(account.name(), AccountRequest.Resume::new);
    }

    /**
     * The queue's entry, if it exists or is being deleted; else QueueNotFound. Linearizable. Only its partition knows whether a
     * queue that is being deleted still serves: it does for those that know the way to it, so it must for all.
     */
    private CompletionStage<DirectoryEntry> entry(String account, String queue) {
        return ServiceFailures.inProtocol(directory.find(partitionOf(account), queue)).thenApply(found -> found
                .filter(entry -> entry.state() != DirectoryEntry.State.CREATING)
                .orElseThrow(() -> new StorageException(StorageErrorCode.QUEUE_NOT_FOUND)));
    }

    static PartitionId partitionOf(String account) {
        return new PartitionId(ACCOUNT_GROUP, PartitionKind.ACCOUNT, account);
    }

    private static CompletionStage<QueueReply> answered(QueueReply reply) {
        return reply instanceof QueueReply.Refused || reply instanceof QueueReply.Moved
                ? failed(reply)
                : CompletableFuture.completedStage(reply);
    }

    private static <T> CompletionStage<T> failed(QueueReply reply) {
        return CompletableFuture.failedStage(new StorageException(
                reply instanceof QueueReply.Refused refused ? refused.error() : StorageErrorCode.QUEUE_NOT_FOUND));
    }

    private static CompletionStage<Void> done(CompletionStage<?> reply) {
        return reply.thenApply(ignored -> null);
    }
}
