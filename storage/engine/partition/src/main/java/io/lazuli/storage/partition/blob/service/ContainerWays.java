package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobService.ContainerListing;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.RangeDescriptions;
import io.lazuli.storage.partition.directory.RangeSharding;
import io.lazuli.storage.partition.directory.StagedName;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.directory.TableDirectoryReply;
import io.lazuli.storage.partition.directory.TableDirectoryRequest;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.range.RangeReply;
import io.lazuli.storage.partition.range.RangeRequest;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.partition.routing.PropertiesChange;
import io.lazuli.storage.partition.routing.RangeRoutes;
import io.lazuli.storage.partition.routing.RangeRoutes.RangedName;
import io.lazuli.storage.partition.routing.RangeSearch;
import io.lazuli.storage.partition.routing.ServiceFailures;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** A node's ways to containers' directories and ranges, for its blob service; remembers routes. Any thread. */
public final class ContainerWays implements ContainerDirectory, ContainerNumbers, RangeSender, RangeWaiter {

    private static final DirectoryKind KIND = DirectoryKind.CONTAINERS;

    private final ActorSystem<?> system;
    private final TableDirectoryReader reader;
    private final BiFunction<String, Long, ContainerRanges> byNumber;
    private final ImmutabilityMarks marks = new ImmutabilityMarks(this);
    private final RangeSearch search;
    private final RangeSharding.Started started;
    private final PartitionCaller partitions;
    private final Duration requestTimeout;

    /** @param maxRoutes ranges that are remembered */
    public ContainerWays(ActorSystem<?> system, RowStore store, RangeSharding.Started started, PartitionCaller partitions,
            Duration requestTimeout, int maxRoutes) {
        this.system = system;
        this.started = started;
        this.partitions = partitions;
        this.requestTimeout = requestTimeout;
        this.reader = new TableDirectoryReader(KIND, store, this::resume);
        this.byNumber = rangesByNumber(store, requestTimeout);
        this.search = new RangeSearch(system, new RangeRoutes(reader, maxRoutes), requestTimeout, this::resume);
    }

    /** The ways to the ranges of containers, of an account, by number. */
    public static BiFunction<String, Long, ContainerRanges> rangesByNumber(RowStore store, Duration requestTimeout) {
        TableDirectoryReader reader = new TableDirectoryReader(KIND, store, directory -> { });
        return (account, number) -> new NumberedRanges(() -> reader.ranges(KIND.directoryOf(account), number), requestTimeout);
    }

    @Override
    public CompletionStage<List<String>> accounts(String account) {
        return ServiceFailures.inProtocol(reader.accounts(account));
    }

    @Override
    public CompletionStage<Optional<Long>> above(String account, long number) {
        return ServiceFailures.inProtocol(reader.numberAbove(KIND.directoryOf(account), number));
    }

    @Override
    public CompletionStage<Boolean> isStaged(String account, long number) {
        return ServiceFailures.inProtocol(reader.staged(KIND.directoryOf(account), StagedName.PREFIX))
                .thenApply(entries -> entries.stream().anyMatch(entry -> entry.number() == number));
    }

    @Override
    public ContainerRanges ranges(String account, long number) {
        return byNumber.apply(account, number);
    }

    public ContainerRanges ranges(String account, String container) {
        RangedName name = new RangedName(account, KIND.keyOf(container));
        return new ContainerRanges() {
            @Override
            public <T> CompletionStage<T> on(byte[] key, Attempt<T> attempt) {
                return search.find(name, key, (range, timeout) -> attempt.apply(new Place(range.partition(), range.high()), timeout));
            }

            @Override
            public <T> CompletionStage<T> onMarked(byte[] key, Attempt<T> attempt) {
                return on(key, (place, timeout) -> marks.ensure(container, place.partition()).thenCompose(marked -> marked
                        ? attempt.apply(place, timeout)
                        : CompletableFuture.completedStage(Optional.empty())));
            }
        };
    }

    @Override
    public CompletionStage<RangeReply> send(PartitionId range, BlobCommand command, boolean unmetered, Duration timeout) {
        String id = range.toString();
        long call = partitions.newCall();
        return partitions.<RangeRequest, RangeReply>ask(
                started.ranges(), replyTo -> new RangeRequest.Change(id, command, replyTo, call, unmetered), timeout);
    }

    @Override
    public CompletionStage<RangeReply> await(PartitionId range, byte[] high, long latestTicks) {
        String id = range.toString();
        return partitions.<RangeRequest, RangeReply>ask(started.ranges(),
                replyTo -> new RangeRequest.AwaitChange(id, high, latestTicks, replyTo),
                RangeRequest.AwaitChange.MAX_WAIT.plus(requestTimeout));
    }

    @Override
    public CompletionStage<ContainerListing> list(String account, String prefix, String marker, int maxResults, boolean withDeleted) {
        return ServiceFailures.inProtocol(reader.containers(KIND.directoryOf(account), prefix, marker, maxResults, withDeleted));
    }

    @Override
    public CompletionStage<Optional<ContainerState>> find(String account, String container) {
        return ServiceFailures.inProtocol(reader.container(KIND.directoryOf(account), container));
    }

    @Override
    public CompletionStage<ContainerState> change(String account, String container, ContainerCommand command) {
        long call = partitions.newCall();
        return container(ask(account, (id, replyTo) -> new TableDirectoryRequest.ChangeContainer(id, container, command, replyTo, call)));
    }

    @Override
    public CompletionStage<ContainerState> restore(String account, String deletedName, String version, String newName) {
        long call = partitions.newCall();
        return container(ask(account,
                (id, replyTo) -> new TableDirectoryRequest.RestoreContainer(id, deletedName, version, newName, replyTo, call)));
    }

    private static CompletionStage<ContainerState> container(CompletionStage<TableDirectoryReply> reply) {
        return reply.thenApply(answer -> ((TableDirectoryReply.Container) answer).state());
    }

    @Override
    public CompletionStage<Void> purge(String account, long nowMillis) {
        return ask(account, (id, replyTo) -> new TableDirectoryRequest.PurgeDeleted(id, nowMillis, replyTo)).thenAccept(begun -> { });
    }

    @Override
    public CompletionStage<ServiceProperties> properties(String account) {
        return ServiceFailures.inProtocol(reader.serviceProperties(KIND.directoryOf(account)));
    }

    @Override
    public CompletionStage<ServiceProperties> changeProperties(String account, UnaryOperator<ServiceProperties> change) {
        return new PropertiesChange(() -> properties(account), (expected, changed) -> {
            long call = partitions.newCall();
            return ask(account, (id, replyTo) -> new TableDirectoryRequest.SetServiceProperties(id, expected, changed, replyTo, call))
                    .thenApply(reply -> reply instanceof TableDirectoryReply.Done);
        }).make(change);
    }

    /** The ranges of a container with their sizes and rates, in key order; none if it is not there. */
    public CompletionStage<List<TableDirectoryReply.RangeFacts>> describe(String account, String container) {
        return ServiceFailures.inProtocol(reader.find(KIND.directoryOf(account), container)).thenCompose(found -> found
                .filter(TableEntry::isThere)
                .map(entry -> RangeDescriptions.all(from -> ask(
                        account, (id, replyTo) -> new TableDirectoryRequest.DescribeRanges(id, entry.number(), from, replyTo))))
                .orElseGet(() -> CompletableFuture.completedStage(List.of())));
    }

    /** Fire and forget: whoever sees the unfinished entry next asks again. */
    private void resume(PartitionId directory) {
        ask(directory.name(), TableDirectoryRequest.Resume::new);
    }

    private CompletionStage<TableDirectoryReply> ask(
            String account, BiFunction<String, ActorRef<TableDirectoryReply>, TableDirectoryRequest> request) {
        String directory = KIND.directoryOf(account).toString();
        return ServiceFailures.inProtocol(partitions.<TableDirectoryRequest, TableDirectoryReply>ask(
                started.directories(), replyTo -> request.apply(directory, replyTo), requestTimeout))
                .thenCompose(reply -> reply instanceof TableDirectoryReply.Refused refused
                        ? ServiceFailures.failed(refused.error())
                        : CompletableFuture.completedStage(reply));
    }
}
