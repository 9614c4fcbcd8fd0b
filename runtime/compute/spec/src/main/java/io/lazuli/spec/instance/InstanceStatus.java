package io.lazuli.spec.instance;

import io.lazuli.kernel.wire.WireMessage;

/**
 * What a node tells of one instance it runs.
 *
 * @param restartCount restarts since it was first started on this node
 * @param sinceMillis when it entered {@code state}, epoch milliseconds
 * @param lastError one line, empty if there was none
 * @param pid the process its code runs in
 * @param port where a web instance listens; 0 for other kinds, and while no code runs
 * @param failures how often in a row its code has ended quickly; runs that the node could not start do not count
 */
public record InstanceStatus(
        InstanceKey key, long generation, InstanceState state, int restartCount, long sinceMillis, String lastError, long pid, int port,
        int failures) implements WireMessage {

    /** How {@code lastError} begins while keys of an entity role block their threads. A list of them follows. */
    public static final String BLOCKED_KEYS = "blocked keys: ";

    public InstanceStatus(
            InstanceKey key, long generation, InstanceState state, int restartCount, long sinceMillis, String lastError, long pid) {
        this(key, generation, state, restartCount, sinceMillis, lastError, pid, 0);
    }

    public InstanceStatus(
            InstanceKey key, long generation, InstanceState state, int restartCount, long sinceMillis, String lastError, long pid, int port) {
        this(key, generation, state, restartCount, sinceMillis, lastError, pid, port, 0);
    }

    public CopyId copy() {
        return new CopyId(key, generation);
    }
}
