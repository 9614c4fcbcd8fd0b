package shop;

import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.javadsl.CommandHandlerWithReply;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehaviorWithEnforcedReplies;

/** The orders of one customer. It remembers their ids, so an order that comes twice counts once. */
public final class Ledger implements EntityRole<Ledger.Command> {
    public sealed interface Command {}

    public record Add(int order, long cents, ActorRef<Long> replyTo) implements Command {}

    public record Total(ActorRef<Long> replyTo) implements Command {}

    record Added(int order, long cents) {}

    record State(Set<Integer> orders, long cents) {}

    @Override
    public Behavior<Command> behavior(EntityContext<Command> context) {
        return new EventSourcedBehaviorWithEnforcedReplies<Command, Added, State>(context.persistenceId()) {
            @Override
            public State emptyState() {
                return new State(Set.of(), 0);
            }

            @Override
            public CommandHandlerWithReply<Command, Added, State> commandHandler() {
                return (state, command) -> switch (command) {
                    case Add add when state.orders().contains(add.order()) -> Effect().reply(add.replyTo(), state.cents());
                    case Add add -> Effect().persist(new Added(add.order(), add.cents())).thenReply(add.replyTo(), State::cents);
                    case Total total -> Effect().reply(total.replyTo(), state.cents());
                };
            }

            @Override
            public EventHandler<State, Added> eventHandler() {
                return (state, added) -> {
                    Set<Integer> orders = new HashSet<>(state.orders());
                    orders.add(added.order());
                    return new State(orders, state.cents() + added.cents());
                };
            }
        };
    }
}
