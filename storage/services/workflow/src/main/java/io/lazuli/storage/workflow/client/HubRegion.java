package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.placement.GroupMessageExtractor;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.Hub;
import io.lazuli.storage.workflow.hub.HubCommand;
import io.lazuli.storage.workflow.hub.HubRequest;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** This node's way to the actors of all hubs. Any thread. */
public final class HubRegion {

    /** The node's configuration knows the name, because large messages have connections of their own. */
    private static final EntityTypeKey<HubCommand> TYPE = EntityTypeKey.create(HubCommand.class, "workflow-hub");

    private final ActorSystem<?> system;
    private final LeaderBoard leaders;
    private final Hub.Needs needs;
    private volatile Optional<ActorRef<HubRequest>> region = Optional.empty();
    private volatile boolean leaving;

    public HubRegion(ActorSystem<?> system, LeaderBoard leaders, Hub.Needs needs) {
        this.system = system;
        this.leaders = leaders;
        this.needs = needs;
    }

    /**
     * Starts the region unless a node of an earlier version could be the oldest, which would have no coordinator. Blocks. One
     * caller at a time.
     */
    public void start() {
        if (region.isEmpty() && !leaving && needs.store().formatLevel().hasReached(FormatLevel.WORKFLOWS)) {
            region = Optional.of(ClusterSharding.get(system).init(Partitions.atLeaders(system, leaders, needs.clock(), Entity
                    .of(TYPE, entity -> Hub.create(HubLocation.of(PartitionId.parse(entity.getEntityId())), needs,
                            hub -> entity.getShard().tell(new ClusterSharding.Passivate<>(hub))))
                    .withMessageExtractor(new GroupMessageExtractor<HubRequest, HubCommand>(HubRequest::entityId))
                    .withStopMessage(HubCommand.Stop.STOP))));
        }
    }

    /** A region that still holds messages would delay the end of its node. */
    public void close() {
        leaving = true;
    }

    /** Empty while the region does not run. */
    Optional<ActorRef<HubRequest>> ref() {
        return region.filter(running -> !leaving);
    }

    /** It may be lost. */
    void tell(HubRequest request) {
        ref().ifPresent(running -> running.tell(request));
    }
}
