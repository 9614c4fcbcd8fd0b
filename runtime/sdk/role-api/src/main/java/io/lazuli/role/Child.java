package io.lazuli.role;

/**
 * A workflow that another has started. It goes on when its parent completes. When its parent fails or is canceled,
 * it is canceled.
 *
 * @param <O> the result
 */
public interface Child<O> extends Pending<O> {

    /** For {@link Workflow#send}. */
    String id();
}
