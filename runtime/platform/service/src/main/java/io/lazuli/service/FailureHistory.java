package io.lazuli.service;

import java.util.Set;

/** What the cloud's events tell of failed instances. Every node has this. */
public interface FailureHistory {

    /**
     * The instances that are known to have been failing at that time. It blocks, and fails if the events cannot be read.
     *
     * @return keys such as {@code shop/web/0}
     */
    Set<String> failingAt(long epochMillis);
}
