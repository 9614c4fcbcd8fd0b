package io.lazuli.database.board;

import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Topology;
import io.lazuli.database.plan.Order;
import io.lazuli.kernel.wire.WireMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** What other nodes ask of a storage node's agent. */
public sealed interface AgentRequest extends WireMessage {

    ServiceKey<AgentRequest> KEY = ServiceKey.create(AgentRequest.class, "database-agent");

    record Obey(Order order) implements AgentRequest {}

    /** Looks for PostgreSQL. From then on the agent tells all nodes of itself. */
    record FindEngine(ActorRef<EngineFound> replyTo) implements AgentRequest {}

    /** See {@link Topology#awaitReplicated}. */
    record AwaitReplicated(String id, long epoch, ActorRef<Answer> replyTo) implements AgentRequest {}

    /** All storage nodes are about to stop. If this one has not within that time, it goes on as usual. */
    record StopWithCloud(long withinMillis, ActorRef<Answer> replyTo) implements AgentRequest {}

    record EngineFound(EngineOffer offer) implements WireMessage {}

    record Answer(boolean done) implements WireMessage {}
}
