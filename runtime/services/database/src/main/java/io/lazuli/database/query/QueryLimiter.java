package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Limits the concurrent operations of a node. One project gets at most half of the permits. Thread-safe. */
final class QueryLimiter {

    private final int count;
    private final Duration maxWait;
    private final String what;
    private final Lock lock = new ReentrantLock(true);
    private final Condition freed = lock.newCondition();
    private final List<String> holders = new ArrayList<>();

    /** @param what names the operations in refusals, in the plural */
    QueryLimiter(int count, Duration maxWait, String what) {
        this.count = count;
        this.maxWait = maxWait;
        this.what = what;
    }

    /** @throws ApiException if no permit becomes free within the timeout */
    void take(String project) {
        lock.lock();
        try {
            long leftNanos = maxWait.toNanos();
            while (holders.size() >= count || Collections.frequency(holders, project) >= count / 2) {
                if (leftNanos <= 0) {
                    throw ApiException.busy("this node has too many " + what + " under way");
                }
                leftNanos = freed.awaitNanos(leftNanos);
            }
            holders.add(project);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy("this node is stopping");
        } finally {
            lock.unlock();
        }
    }

    void release(String project) {
        lock.lock();
        try {
            holders.remove(project);
            freed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
