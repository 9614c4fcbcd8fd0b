package io.lazuli.role.delivery;

import java.time.Duration;

/** What is to become of a received message. */
public sealed interface Outcome {

    /** Delete it. */
    record Done() implements Outcome {}

    /** Show it again after the delay. */
    record Retry(Duration delay) implements Outcome {}

    /** Show it again after the delay, with the dequeue count that it had before. */
    record Release(Duration delay) implements Outcome {}

    /** Move it to the poison queue. */
    record Poison(String error) implements Outcome {}
}
