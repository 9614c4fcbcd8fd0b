package io.lazuli.samples.order;

import io.lazuli.role.Retry;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Charges for an order, waits three days for a person, and then ships or refunds. */
public final class Order implements WorkflowRole<Order.Request, Order.Receipt> {

    /** @param flakyBank lets the first two attempts to charge fail */
    public record Request(Item item, boolean flakyBank) {}

    public record Payment(String id, int cents) {}

    /** @param by the person's name */
    public record Decision(boolean approved, String by) {}

    /** The decision is null if nobody has made one in time. The parcel is null if the order was refunded. */
    public record Receipt(Decision decision, String parcel) {}

    public enum Stage { CHARGING, WAITING, SHIPPING, REFUNDING }

    /** The custom status. The time is null unless the order waits. */
    public record Progress(Stage stage, Instant decideBy) {}

    static final Duration TIME_TO_DECIDE = Duration.ofDays(3);
    static final Signal<Decision> DECISION = Signal.of("decision", Decision.class);

    static final Step<Request, Payment> CHARGE =
            Step.named("charge").retry(Retry.attempts(5)).timeout(Duration.ofSeconds(30)).returns(Partners::charge);
    static final Step<Payment, Void> REFUND = Step.named("refund").retry(Retry.attempts(100)).runs(Partners::refund);
    static final Step<Item, String> SHIP = Step.named("ship").retry(Retry.attempts(5)).returns(Partners::ship);

    @Override
    public Receipt run(Request order, Workflow flow) {
        flow.setCustomStatus(new Progress(Stage.CHARGING, null));
        Payment payment = flow.call(CHARGE, order);
        // From here on, a failure or a cancellation gives the money back.
        flow.compensateWith(REFUND, payment);

        flow.setCustomStatus(new Progress(Stage.WAITING, flow.now().plus(TIME_TO_DECIDE)));
        Optional<Decision> decision = flow.awaitSignal(DECISION, TIME_TO_DECIDE);
        if (decision.filter(Decision::approved).isEmpty()) {
            flow.setCustomStatus(new Progress(Stage.REFUNDING, null));
            flow.call(REFUND, payment);
            return new Receipt(decision.orElse(null), null);
        }
        flow.setCustomStatus(new Progress(Stage.SHIPPING, null));
        return new Receipt(decision.get(), flow.call(SHIP, order.item()));
    }
}
