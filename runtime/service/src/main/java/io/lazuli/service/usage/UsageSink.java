package io.lazuli.service.usage;

/** Takes what services count for bills. The meter provides it. Any thread may use it, and it never waits. */
public interface UsageSink {

    /** Adds to the present hour. What a node has counted in the last second before a crash is lost. */
    void add(UsageKey key, long amount);
}
