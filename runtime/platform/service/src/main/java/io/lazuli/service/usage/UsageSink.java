package io.lazuli.service.usage;

/** Takes what services count for bills. The meter provides it. Any thread may use it, and it never waits. */
public interface UsageSink {

    /** Adds to the present hour. A crash loses the last second of requests and traffic, and the last 30 s of other meters. */
    void add(UsageKey key, long amount);
}
