package io.lazuli.database.board;

import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.Topology;
import io.lazuli.database.plan.Order;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** What other nodes ask of a storage node's agent. */
public sealed interface AgentRequest extends WireMessage {

    ServiceKey<AgentRequest> KEY = ServiceKey.create(AgentRequest.class, "database-agent");

    record ApplyOrder(Order order) implements AgentRequest {}

    /** Looks for PostgreSQL. From then on the agent tells all nodes of itself. */
    record FindEngine(ActorRef<EngineFound> replyTo) implements AgentRequest {}

    /**
     * See {@link Topology#awaitReplicated}.
     *
     * @param backendPid not 0 for {@link Topology#awaitIfCancelled}
     */
    record AwaitReplicated(String id, long epoch, ActorRef<Answer> replyTo, int backendPid) implements AgentRequest {}

    /** See {@link Server#log}. */
    record ReadLog(String id, int maxEntries, ActorRef<LogRead> replyTo) implements AgentRequest {}

    /** @param failure empty unless the log cannot be read */
    record LogRead(List<String> entries, String failure) implements WireMessage {}

    /** All storage nodes are about to stop. If this one has not within that time, it goes on as usual. */
    record StopWithCloud(long withinMillis, ActorRef<Answer> replyTo) implements AgentRequest {}

    record EngineFound(EngineOffer offer) implements WireMessage {}

    record Answer(boolean done) implements WireMessage {}
}
