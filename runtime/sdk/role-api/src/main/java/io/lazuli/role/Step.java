package io.lazuli.role;

import java.time.Duration;
import java.util.Objects;

/**
 * A piece of work whose outcome is recorded. A recorded step never runs again. After a crash an unrecorded one does, so it should
 * pass {@link StepContext#idempotencyKey()} to what it calls. Steps run on any instance of the role, each on a virtual thread.
 *
 * <p>A step is a field of its role. The cloud finds it there, and takes the types of input and result from
 * the field's declaration:
 *
 * <pre>{@code
 * static final Step<Request, Payment> CHARGE = Step.named("charge").retry(Retry.attempts(5)).returns(Order::charge);
 * static final Step<Payment, Void> REFUND = Step.named("refund").runs((payment, step) -> bank.refund(payment.id()));
 * }</pre>
 *
 * @param <I> the input; {@code Void} for none
 * @param <O> the result
 */
public final class Step<I, O> {

    /** Of each attempt of a step that names no other. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);

    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    /** The code of a step that has a result. It may block. An exception fails the attempt. */
    @FunctionalInterface
    public interface Body<I, O> {
        /** Makes one attempt. The result may be null. */
        O run(I input, StepContext step) throws Exception;
    }

    /** The code of a step that has no result. */
    @FunctionalInterface
    public interface VoidBody<I> {
        /** Makes one attempt. */
        void run(I input, StepContext step) throws Exception;
    }

    /** A step that still lacks its code. It is immutable. */
    public static final class Builder {

        private final String name;
        private final Retry retry;
        private final Duration timeout;
        private final boolean evenIfCanceled;

        private Builder(String name, Retry retry, Duration timeout, boolean evenIfCanceled) {
            this.name = name;
            this.retry = retry;
            this.timeout = timeout;
            this.evenIfCanceled = evenIfCanceled;
        }

        /** Without this, a step has one attempt. The policy may change while workflows run. */
        public Builder retry(Retry policy) {
            return new Builder(name, Objects.requireNonNull(policy, "policy"), timeout, evenIfCanceled);
        }

        /**
         * An attempt that takes longer is interrupted, and fails with a {@link java.util.concurrent.TimeoutException}. The wait
         * for a free instance does not count.
         *
         * @throws IllegalArgumentException unless the limit is 1 ms to 365 days
         */
        public Builder timeout(Duration limit) {
            if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(MAX_TIMEOUT) > 0) {
                throw new IllegalArgumentException("the timeout of the step '" + name + "' is 1 ms to 365 days, not " + limit);
            }
            return new Builder(name, retry, limit, evenIfCanceled);
        }

        /**
         * For a step that cleans up, as in a {@code finally} block. A cancellation keeps it neither from starting nor from being
         * tried again. The next call without this option throws the {@link CanceledException}.
         */
        public Builder evenIfCanceled() {
            return new Builder(name, retry, timeout, true);
        }

        /** The step with this code, which has a result. */
        public <I, O> Step<I, O> returns(Body<I, O> body) {
            return new Step<>(this, Objects.requireNonNull(body, "body"));
        }

        /** The step with this code, which has no result. */
        public <I> Step<I, Void> runs(VoidBody<I> body) {
            Objects.requireNonNull(body, "body");
            return returns((input, step) -> {
                body.run(input, step);
                return null;
            });
        }
    }

    private final Builder options;
    private final Body<I, O> body;

    private Step(Builder options, Body<I, O> body) {
        this.options = options;
        this.body = body;
    }

    /**
     * Begins a step. Histories know it by this name, so the name must stay while workflows that have called it run.
     *
     * @param name unique in its role; 1 to 100 bytes of letters, digits and {@code _}, with spaces and {@code .:/-} between them
     * @throws IllegalArgumentException for any other name
     */
    public static Builder named(String name) {
        return new Builder(Names.checked("a step", name), Retry.attempts(1), DEFAULT_TIMEOUT, false);
    }

    /** Without the name of the role, which a history has in front. */
    public String name() {
        return options.name;
    }

    /** The policy, which may be that of one attempt. */
    public Retry retry() {
        return options.retry;
    }

    /** Of each attempt. */
    public Duration timeout() {
        return options.timeout;
    }

    /** Whether it has the option {@link Builder#evenIfCanceled()}. */
    public boolean runsEvenIfCanceled() {
        return options.evenIfCanceled;
    }

    /** For the cloud and for tests. A workflow uses {@link Workflow#call}, or nothing would be recorded. */
    public Body<I, O> body() {
        return body;
    }

    @Override
    public String toString() {
        return "step '" + name() + "'";
    }
}
