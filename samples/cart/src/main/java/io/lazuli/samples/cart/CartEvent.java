package io.lazuli.samples.cart;

import java.time.Instant;

/** What a cart stores. The id is part of the event, so no crash can store one without the other. */
sealed interface CartEvent {

    /** Of the command that caused it; null if that had none. */
    default String id() {
        return null;
    }

    /** @param difference negative for a removal */
    record Counted(String id, String item, int difference) implements CartEvent {}

    record CheckedOut(String id, Instant payBy) implements CartEvent {}

    record Paid(String id) implements CartEvent {}

    record Expired() implements CartEvent {}
}
