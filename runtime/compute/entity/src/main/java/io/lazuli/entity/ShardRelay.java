package io.lazuli.entity;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Hands batches of calls from other nodes to the shards of this one, and sends their answers back in batches. A call to a shard
 * that has ended is dropped: the shard has told each router which calls it took.
 */
final class ShardRelay {

    sealed interface Command {}

    /** Sent only to a relay that a shard has named, so never to a node without one. */
    record Invokes(ActorRef<ShardRouter.Command> router, List<Item> items) implements Command, WireMessage, Bounceable {

        @Override
        public void bounce() {
            items.forEach(item -> item.from(router).bounce());
        }
    }

    record Item(ActorRef<ShardActor.Command> shard, ShardId id, long number, String key, byte[] command, long timeoutMillis) {

        ShardActor.Invoke from(ActorRef<ShardRouter.Command> router) {
            return new ShardActor.Invoke(id, router, number, key, command, timeoutMillis);
        }
    }

    record Return(ActorRef<ShardRouter.Command> router, ShardRouter.Answered answer) implements Command {}

    private record Flush() implements Command {}

    private ShardRelay() {}

    static Behavior<Command> create() {
        return Behaviors.setup(context -> {
            Outbox<ActorRef<ShardRouter.Command>, ShardRouter.Answered> outbox = new Outbox<>(
                    () -> context.getSelf().tell(new Flush()),
                    (router, answers) -> router.tell(new ShardRouter.Answers(answers)));
            return Behaviors.receiveMessage(command -> {
                switch (command) {
                    case Invokes batch ->
                            batch.items().forEach(item -> item.shard().tell(new ShardActor.Relayed(item.from(batch.router()))));
                    case Return back -> outbox.add(back.router(), back.answer(), back.answer().result().body().length);
                    case Flush flush -> outbox.flush();
                }
                return Behaviors.same();
            });
        });
    }
}
