package io.lazuli.volume.keeper;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor by which a backup asks a compute node to store the changes of an instance's volumes. It has no state. */
public final class SnapshotEndpoint {

    /** Of the actor, below {@code /user}. */
    public static final String NAME = "volume-snapshots";

    /** Asks for a snapshot if any volume of the instance has changed. It can be repeated. */
    public record Request(InstanceKey instance, ActorRef<Reply> replyTo) implements WireMessage {}

    /**
     * @param storedTokens of the directories whose newest committed snapshot has all writes from before the request
     * @param problem why there are none; empty if nothing has failed
     */
    public record Reply(List<String> storedTokens, String problem) implements WireMessage {

        public static Reply failed(String problem) {
            return new Reply(List.of(), problem);
        }
    }

    private SnapshotEndpoint() {}

    /** @param storeChanges does not block */
    static Behavior<Request> create(Function<InstanceKey, CompletionStage<Reply>> storeChanges) {
        return Behaviors.receiveMessage(request -> {
            storeChanges.apply(request.instance()).thenAccept(request.replyTo()::tell);
            return Behaviors.same();
        });
    }
}
