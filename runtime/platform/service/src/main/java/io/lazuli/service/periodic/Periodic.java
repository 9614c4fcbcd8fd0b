package io.lazuli.service.periodic;

import java.time.Duration;

/**
 * Work that a node repeats. It runs on a thread of its own and may block. The next run begins about one interval after the last
 * has ended, so two runs never overlap on a node. A run that fails is logged, and the next one follows as usual.
 */
public sealed interface Periodic {

    /** Of its actor and in the log: lower-case words with hyphens, unique on the node. */
    String name();

    Duration interval();

    /** Each node that has the service does the work. */
    record OnEveryNode(String name, Duration interval, Runnable work) implements Periodic {}

    /**
     * The leader of the store's group 0 does the work. A run may outlast the leadership, so what it writes must be fenced.
     *
     * @param formatLevel the work waits until the cloud has reached it
     * @param onResign forgets what is valid only for one leadership. It runs between runs and must not block
     */
    record OnLeader(String name, Duration interval, int formatLevel, Runnable work, Runnable onResign) implements Periodic {

        /** For work that keeps nothing between its runs. */
        public OnLeader(String name, Duration interval, int formatLevel, Runnable work) {
            this(name, interval, formatLevel, work, () -> { });
        }
    }

    /**
     * The nodes that have registered the work take turns. Each asks for the lease once in an interval, and the holder renews it
     * as often. So a lease should last several intervals.
     */
    record ByLease(String name, Duration interval, Lease lease) implements Periodic {}
}
