package io.lazuli.storage.partition;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.chunk.ChunkUpkeep;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.blob.BlobDecisions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.OutsideSources;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.blob.service.BlobUpkeep;
import io.lazuli.storage.partition.blob.service.ContainerWays;
import io.lazuli.storage.partition.blob.service.ImmutableBlobs;
import io.lazuli.storage.partition.blob.service.PartitionedBlobService;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.GroupPlacement;
import io.lazuli.storage.partition.directory.RangeSharding;
import io.lazuli.storage.partition.directory.TableDirectory;
import io.lazuli.storage.partition.directory.TableDirectoryCommand;
import io.lazuli.storage.partition.directory.queues.AccountCommand;
import io.lazuli.storage.partition.directory.queues.AccountPartition;
import io.lazuli.storage.partition.directory.queues.AccountRequest;
import io.lazuli.storage.partition.directory.queues.QueueSpreader;
import io.lazuli.storage.partition.placement.GroupMessageExtractor;
import io.lazuli.storage.partition.placement.LeaderAllocation;
import io.lazuli.storage.partition.queue.QueueCommand;
import io.lazuli.storage.partition.queue.QueuePartition;
import io.lazuli.storage.partition.queue.QueueRequest;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.partition.queue.SecureNumbers;
import io.lazuli.storage.partition.queue.service.PartitionedQueueService;
import io.lazuli.storage.partition.queue.service.QueueImport;
import io.lazuli.storage.partition.range.RangeCommand;
import io.lazuli.storage.partition.routing.FrontEndReads;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.partition.routing.ReadCounts;
import io.lazuli.storage.partition.routing.StorageNodes;
import io.lazuli.storage.partition.table.EntityLogic;
import io.lazuli.storage.partition.table.TableService;
import io.lazuli.storage.partition.table.service.PartitionedTableService;
import io.lazuli.storage.partition.transfer.RangeImport;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * Starts the partitions of a node: on a storage node their actors may live here, elsewhere requests only leave from here.
 * Call it once on every node, after the store; it ends with the actor system.
 */
public final class Partitions {

    public static final EntityTypeKey<QueueCommand> QUEUES = EntityTypeKey.create(QueueCommand.class, "queue-partition");
    public static final EntityTypeKey<AccountCommand> ACCOUNTS = EntityTypeKey.create(AccountCommand.class, "account-partition");

    /** A name that the node's configuration knows: large messages have connections of their own. */
    public static final EntityTypeKey<RangeCommand> TABLE_RANGES = EntityTypeKey.create(RangeCommand.class, "table-range");
    public static final EntityTypeKey<TableDirectoryCommand> TABLE_DIRECTORIES =
            EntityTypeKey.create(TableDirectoryCommand.class, "table-directory");

    /** As {@link #TABLE_RANGES}. */
    public static final EntityTypeKey<RangeCommand> BLOB_RANGES = EntityTypeKey.create(RangeCommand.class, "blob-range");
    public static final EntityTypeKey<TableDirectoryCommand> CONTAINER_DIRECTORIES =
            EntityTypeKey.create(TableDirectoryCommand.class, "container-directory");

    /** What the front ends of a node use. */
    public record Services(QueueService queues, TableService tables, BlobService blobs, BlobUpkeepStart blobUpkeep,
            RangeImport tableImport, RangeImport containerImport, QueueImport queueImport, ContainerRangeInfos containerRanges,
            PartitionCaller caller) {}

    /** As {@link TableService#ranges}, with blobs in the place of entities. A container that is not there has none. */
    public interface ContainerRangeInfos {

        CompletionStage<List<TableService.RangeInfo>> of(String account, String container);
    }

    /** Starts the cloud's job that looks after blobs, or finds the way to it: on every node. */
    public interface BlobUpkeepStart {

        ActorRef<BlobUpkeep.Command> start(ChunkUpkeep chunks);
    }

    private record Blobs(BlobService service, BlobUpkeepStart upkeep, ContainerRangeInfos ranges) {}

    private Partitions() {}

    /**
     * Partitions passivate themselves; everything else about sharding is as the system's {@code pekko.cluster.sharding} says.
     *
     * @param outside where background copies from outside of this cloud read
     */
    public static Services start(
            ActorSystem<?> system, RowStore store, LeaderBoard leaders, ChunkStore chunks, OutsideSources outside, PartitionSettings settings,
            Clock clock) {
        ClusterSharding sharding = ClusterSharding.get(system);
        Address self = Cluster.get(system).selfMember().address();
        SecureRandom random = new SecureRandom();
        ClusterShardingSettings shardingSettings = ClusterShardingSettings.create(system).withNoPassivationStrategy();

        ActorRef<QueueRequest> queues = sharding.init(Entity
                .of(QUEUES, entity -> QueuePartition.create(PartitionId.parse(entity.getEntityId()),
                        new QueuePartition.Needs(store, settings.queue(), clock, new SecureNumbers(random), leaders::takesGrowth),
                        Optional.of(entity.getShard())))
                .withMessageExtractor(new GroupMessageExtractor<QueueRequest, QueueCommand>(QueueRequest::entityId))
                .withAllocationStrategy(new LeaderAllocation(leaders, self, () -> isSettled(system), clock))
                .withStopMessage(QueueCommand.Stop.STOP)
                .withSettings(shardingSettings)
                .withRole(MemberFacts.STORAGE));

        GroupPlacement queuePlacement = placement(system, leaders);
        GroupPlacement tablePlacement = placement(system, leaders);
        GroupPlacement containerPlacement = placement(system, leaders);
        ActorRef<AccountRequest> accounts = sharding.init(Entity
                .of(ACCOUNTS, entity -> AccountPartition.create(PartitionId.parse(entity.getEntityId()),
                        new AccountPartition.Needs(store, queues, queuePlacement, settings.account(), leaders::takesGrowth, clock),
                        Optional.of(entity.getShard())))
                .withMessageExtractor(new GroupMessageExtractor<AccountRequest, AccountCommand>(AccountRequest::entityId))
                .withAllocationStrategy(new LeaderAllocation(leaders, self, () -> isSettled(system), clock))
                .withStopMessage(AccountCommand.Stop.STOP)
                .withSettings(shardingSettings)
                .withRole(MemberFacts.STORAGE));

        RangeSharding rangeSharding = new RangeSharding(sharding, shardingSettings, store,
                () -> new LeaderAllocation(leaders, self, () -> isSettled(system), clock), leaders::takesGrowth, clock);
        RangeSharding.Started tables = rangeSharding.start(new RangeSharding.Kind(
                TABLE_RANGES, TABLE_DIRECTORIES, new EntityLogic(), settings.table(),
                ranges -> new TableDirectory.Needs(
                        store, ranges, leaders::groups, settings.tableDirectory(), clock, TableDirectory.NO_BLOBS, leaders::takesGrowth,
                        tablePlacement)));
        ImmutableBlobs immutableBlobs = new ImmutableBlobs(
                ContainerWays.rangesByNumber(store, Duration.ofMillis(settings.requestTimeoutMillis())), store, system.executionContext(), clock);
        RangeSharding.Started blobs = rangeSharding.start(new RangeSharding.Kind(
                BLOB_RANGES, CONTAINER_DIRECTORIES, new BlobDecisions(UUID::randomUUID), settings.blob(),
                ranges -> new TableDirectory.Needs(
                        store, ranges, leaders::groups, settings.containerDirectory(), clock, immutableBlobs, leaders::takesGrowth,
                        containerPlacement)));

        system.systemActorOf(QueueSpreader.create(new QueueSpreader.Needs(store, accounts, leaders::groups,
                () -> mayMoveQueues(system, leaders, self), leaders::takesGrowth, clock, random::nextInt), QueueSpreader.Pace.USUAL),
                "queue-spreader-" + UUID.randomUUID(), Props.empty());

        PartitionCaller caller = new PartitionCaller(system, () -> leadersOf(leaders), () -> storageNodes(system), random.nextLong());
        RowStore reads = new FrontEndReads(store);
        Blobs blobServices = blobs(system, reads, blobs, caller, chunks, outside, immutableBlobs, settings, clock);
        Duration requestTimeout = Duration.ofMillis(settings.requestTimeoutMillis());
        PartitionedQueueService queueService =
                new PartitionedQueueService(reads, queues, accounts, caller, requestTimeout, settings.maxRoutes());
        RangeImport tableImport = new RangeImport(DirectoryKind.TABLES, system, reads, tables, caller, requestTimeout, clock);
        RangeImport containerImport =
                new RangeImport(DirectoryKind.CONTAINERS, system, reads, blobs, caller, requestTimeout, clock);
        return new Services(
                queueService,
                new PartitionedTableService(
                        system, reads, tables.ranges(), tables.directories(), caller, requestTimeout, settings.maxTableRoutes(),
                        Duration.ofMillis(settings.tableDirectory().readsIntervalMillis())),
                blobServices.service, blobServices.upkeep, tableImport, containerImport,
                new QueueImport(queueService, reads, leaders::takesGrowth, clock, random::nextLong), blobServices.ranges, caller);
    }

    /** Places the actors of another kind of partitions as those of queues are. They have to passivate themselves. */
    public static <M, E> Entity<M, E> atLeaders(ActorSystem<?> system, LeaderBoard leaders, Clock clock, Entity<M, E> entity) {
        return entity.withRole(MemberFacts.STORAGE)
                .withSettings(ClusterShardingSettings.create(system).withNoPassivationStrategy())
                .withAllocationStrategy(
                        new LeaderAllocation(leaders, Cluster.get(system).selfMember().address(), () -> isSettled(system), clock));
    }

    private static Blobs blobs(ActorSystem<?> system, RowStore store, RangeSharding.Started blobs, PartitionCaller caller, ChunkStore chunks,
            OutsideSources outside, ImmutableBlobs immutableBlobs, PartitionSettings settings, Clock clock) {
        ContainerWays ways = new ContainerWays(
                system, store, blobs, caller, Duration.ofMillis(settings.requestTimeoutMillis()), settings.maxContainerRoutes());
        ReadCounts counts = new ReadCounts();
        Duration readsInterval = Duration.ofMillis(settings.containerDirectory().readsIntervalMillis());
        system.scheduler().scheduleWithFixedDelay(
                readsInterval, readsInterval, () -> counts.tell(blobs.directories()::tell), system.executionContext());
        ExecutorService digesting = Executors.newFixedThreadPool(
                settings.blobService().digestThreads(), Thread.ofPlatform().name("blob-digest-", 0).daemon().factory());
        system.getWhenTerminated().whenComplete((done, error) -> digesting.shutdown());
        PartitionedBlobService service = new PartitionedBlobService(new PartitionedBlobService.Needs(
                ways, ways::ranges, ways, ways, store, chunks, outside, immutableBlobs, counts::scanned, system.executionContext(),
                digesting, clock),
                settings.blobService());
        return new Blobs(service, upkeep -> ClusterSingleton.get(system).init(SingletonActor
                .of(Behaviors.supervise(service.upkeep(ways, upkeep, settings.blobUpkeep()))
                        .onFailure(SupervisorStrategy.restart()), "blob-upkeep")
                .withSettings(ClusterSingletonSettings.create(system).withRole(MemberFacts.STORAGE))),
                (account, container) -> ways.describe(account, container).thenApply(PartitionedTableService::infos));
    }

    /** The cloud's own containers begin in group 0. It has the most voters, and no instance starts without its package. */
    private static GroupPlacement placement(ActorSystem<?> system, LeaderBoard leaders) {
        IntPredicate hasReachableLeader =
                group -> leaders.leaderOf(group).filter(leader -> storageNodes(system).reachable().contains(leader.member())).isPresent();
        return new GroupPlacement(leaders::groups, leaders::takesGrowth, hasReachableLeader, Set.of(SystemBlobs.ACCOUNT));
    }

    private static boolean isSettled(ActorSystem<?> system) {
        ClusterEvent.CurrentClusterState state = Cluster.get(system).state();
        return state.getUnreachable().isEmpty()
                && StreamSupport.stream(state.getMembers().spliterator(), false).allMatch(member -> member.status() == MemberStatus.up());
    }

    /** On one node, and only while everything is well. */
    private static boolean mayMoveQueues(ActorSystem<?> system, LeaderBoard leaders, Address self) {
        return leadsDirectories(leaders, self)
                && leaders.groups().stream().allMatch(group -> leaders.leaderOf(group).isPresent())
                && isSettled(system);
    }

    private static boolean leadsDirectories(LeaderBoard leaders, Address self) {
        return leaders.leaderOf(0).filter(leader -> leader.member().address().equals(self)).isPresent();
    }

    private static Map<Integer, UniqueAddress> leadersOf(LeaderBoard board) {
        Map<Integer, UniqueAddress> leaders = new HashMap<>();
        board.groups().forEach(group -> board.leaderOf(group).ifPresent(leader -> leaders.put(group, leader.member())));
        return leaders;
    }

    private static StorageNodes storageNodes(ActorSystem<?> system) {
        ClusterEvent.CurrentClusterState state = Cluster.get(system).state();
        Set<UniqueAddress> members = new HashSet<>();
        Set<UniqueAddress> reachable = new HashSet<>();
        state.getMembers().forEach(member -> {
            if (member.hasRole(MemberFacts.STORAGE)) {
                members.add(member.uniqueAddress());
                if (!state.getUnreachable().contains(member)) {
                    reachable.add(member.uniqueAddress());
                }
            }
        });
        return new StorageNodes(members, reachable);
    }
}
