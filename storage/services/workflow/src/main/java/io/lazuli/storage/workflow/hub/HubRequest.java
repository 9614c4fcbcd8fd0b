package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.partition.writer.PartitionRequest;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** What any node sends to a hub. */
public sealed interface HubRequest extends HubCommand, PartitionRequest, WireMessage {

    @Override
    default boolean repeatable() {
        return true;
    }

    /** One that gets an answer. */
    sealed interface Asked extends HubRequest {

        ActorRef<HubReply> replyTo();
    }

    /**
     * @param call 0 for a command that changes nothing the second time
     * @param command a {@code Command} of {@code stored.proto}, within the limits
     */
    record Change(String entityId, long call, byte[] command, ActorRef<HubReply> replyTo) implements Asked {}

    /** {@code Over} when the workflow has started or finished, or does not exist. After a few seconds it is "no change". */
    record Await(String entityId, String id, boolean untilFinished, ActorRef<HubReply> replyTo) implements Asked {

        @Override
        public boolean waits() {
            return true;
        }
    }

    /** Asks for the hub's {@link HubReply.Overview}. */
    record Describe(String entityId, ActorRef<HubReply> replyTo) implements Asked {}

    /** Asks for the {@link HubReply.OpenWork} of one workflow. */
    record Inspect(String entityId, String id, ActorRef<HubReply> replyTo) implements Asked {}

    /** Asks for the hub's {@link HubReply.Workers}. From format level 21 on. */
    record ListWorkers(String entityId, ActorRef<HubReply> replyTo) implements Asked {}

    /** Changes the hub's settings. A negative value keeps the present one. From format level 21 on. */
    record Configure(String entityId, long stepTimeoutMillis, int maxItemMib, ActorRef<HubReply> replyTo) implements Asked {}

    /** Ends the pause of a restored hub. */
    record Resume(String entityId, ActorRef<HubReply> replyTo) implements Asked {}

    /**
     * @param held the tokens of the items that the worker has, or is about to get
     * @param sentNanos by the clock of the session's node
     */
    record Sync(String entityId, ActorRef<SessionNews> session, WorkerProfile profile, List<String> held, long sentNanos)
            implements HubRequest {}

    /**
     * The item is offered again, after a delay that grows with its deliveries.
     *
     * @param uncached whether the worker has dropped the run that the episode continues. It comes again at once, with its past
     */
    record Release(String entityId, String token, boolean uncached) implements HubRequest {}

    /** The worker is gone. */
    record Leave(String entityId, ActorRef<SessionNews> session) implements HubRequest {}
}
