package io.lazuli.samples.cart;

import io.lazuli.role.EntityContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** Turns the commands of one cart into events, reminders and answers. */
final class CartBehavior extends EventSourcedBehavior<Cart.Command, CartEvent, CartState> {

    private static final String REMINDER = "payment";
    private static final int EVENTS_PER_SNAPSHOT = 100;
    private static final int KEPT_SNAPSHOTS = 2;

    private final EntityContext<Cart.Command> context;
    private final Duration timeToPay;

    CartBehavior(EntityContext<Cart.Command> context) {
        super(context.persistenceId());
        this.context = context;
        this.timeToPay = Duration.ofSeconds(Long.parseLong(context.instance().setting("payment-seconds")));
    }

    @Override
    public CartState emptyState() {
        return CartState.EMPTY;
    }

    @Override
    public EventHandler<CartState, CartEvent> eventHandler() {
        return CartState::after;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, KEPT_SNAPSHOTS);
    }

    @Override
    public CommandHandler<Cart.Command, CartEvent, CartState> commandHandler() {
        return (state, command) -> switch (command) {
            case Cart.Get get -> Effect().reply(get.replyTo(), state.content());
            case Cart.Change change -> onChange(state, change);
            // A reminder can come twice, or after it was cancelled.
            case Cart.PaymentDue due ->
                    due.payBy().equals(state.content().payBy()) ? Effect().persist(new CartEvent.Expired()) : Effect().none();
        };
    }

    private Effect<CartEvent, CartState> onChange(CartState state, Cart.Change change) {
        if (state.hasCounted(change)) {
            return Effect().reply(change.replyTo(), StatusReply.success(state.content()));
        }
        Optional<String> refusal = state.refusal(change);
        if (refusal.isPresent()) {
            return Effect().reply(change.replyTo(), StatusReply.error(refusal.get()));
        }
        return store(change).thenReply(change.replyTo(), after -> StatusReply.success(after.content()));
    }

    /** The reminder is set before its event and cancelled after one, so no crash leaves a cart locked for ever. */
    private EffectBuilder<CartEvent, CartState> store(Cart.Change change) {
        return switch (change) {
            case Cart.Add add -> Effect().persist(new CartEvent.Counted(add.id(), add.item(), add.count()));
            case Cart.Remove remove -> Effect().persist(new CartEvent.Counted(remove.id(), remove.item(), -remove.count()));
            case Cart.CheckOut checkOut -> {
                Instant payBy = context.instance().clock().instant().plus(timeToPay);
                context.remind(REMINDER, new Cart.PaymentDue(payBy), timeToPay);
                yield Effect().persist(new CartEvent.CheckedOut(checkOut.id(), payBy));
            }
            case Cart.Pay pay -> Effect().persist(new CartEvent.Paid(pay.id())).thenRun(() -> context.cancelReminder(REMINDER));
        };
    }
}
