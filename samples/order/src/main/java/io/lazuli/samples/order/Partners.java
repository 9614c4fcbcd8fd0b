package io.lazuli.samples.order;

import io.lazuli.role.PermanentException;
import io.lazuli.role.StepContext;
import java.io.IOException;
import java.lang.System.Logger.Level;

/** Stands for a bank and a warehouse, and only writes to the log. A real shop would call them here. */
final class Partners {

    private static final int FLAKY_ATTEMPTS = 2;
    private static final int PARCEL_CHARS = 8;

    private Partners() {}

    /** A bank charges once for each key, however often a retry or a crash repeats the call. */
    static Order.Payment charge(Order.Request order, StepContext step) throws IOException {
        if (order == null || order.item() == null) {
            throw new PermanentException("an order needs an item, such as {\"item\": \"TELESCOPE\"}");
        }
        if (order.flakyBank() && step.attempt() <= FLAKY_ATTEMPTS) {
            throw new IOException("the bank does not answer");
        }
        Order.Payment payment = new Order.Payment(step.idempotencyKey(), order.item().cents);
        log(step, "charged " + Item.price(payment.cents()) + " as payment " + payment.id());
        return payment;
    }

    /** A bank refunds a payment once, so its id is the key. */
    static void refund(Order.Payment payment, StepContext step) {
        log(step, "refunded payment " + payment.id());
    }

    /** Returns the number of the parcel. */
    static String ship(Item item, StepContext step) {
        if (item == Item.PIANO) {
            throw new PermanentException("the warehouse has no piano");
        }
        String parcel = step.idempotencyKey().substring(0, PARCEL_CHARS);
        log(step, "shipped parcel " + parcel);
        return parcel;
    }

    private static void log(StepContext step, String deed) {
        step.context().logger().log(Level.INFO, "order " + step.workflowId() + ": " + deed);
    }
}
