package io.lazuli.kernel;

/**
 * A request that can be returned to its sender: where it is certain that it will never reach its receiver, whoever
 * asked is told at once instead of waiting until its time is over.
 */
public interface Bounceable {

    /** Answers in the receiver's place that nothing was done, and that it may be tried again. */
    void bounce();
}
