package io.lazuli.gateway;

import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The held requests of one role on one event loop, oldest first. They leave in batches, and one more with each answer. All at
 * once would overflow the accept queue of a fresh instance.
 */
final class HeldRequestQueue {

    /** For each Ready instance, from all loops together. */
    static final int BATCH_REQUESTS = 32;
    /** A little less than the interval of reviews, so that each review begins a batch. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(90);

    private final ProxyLoop loop;
    private final WebRoleInfo role;
    private final RoleDemand demand;
    private final Set<InstanceWait> held = new LinkedHashSet<>();
    private long batchEndNanos;
    /** The requests of this batch that are not answered yet. */
    private int released;
    private boolean releaseScheduled;

    HeldRequestQueue(ProxyLoop loop, WebRoleInfo role, RoleDemand demand) {
        this.loop = loop;
        this.role = role;
        this.demand = demand;
        batchEndNanos = loop.nowNanos();
    }

    RoleDemand demand() {
        return demand;
    }

    void add(InstanceWait request) {
        held.add(request);
    }

    void remove(InstanceWait request) {
        held.remove(request);
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** An instance has answered a request from this queue. The next one leaves in a task of its own. */
    void answered() {
        released = Math.max(0, released - 1);
        if (!releaseScheduled && !held.isEmpty()) {
            releaseScheduled = true;
            loop.execute(() -> {
                releaseScheduled = false;
                release(loop.nowNanos());
            });
        }
    }

    void release(long nowNanos) {
        int instances = loop.shared.table.role(role).ready().size();
        if (nowNanos - batchEndNanos >= 0) {
            batchEndNanos = nowNanos + BATCH_NANOS;
            released = 0;
        }
        int count = instances * Math.max(1, BATCH_REQUESTS / loop.shared.settings.eventLoops()) - released;
        List<InstanceWait> next = new ArrayList<>();
        held.stream().filter(InstanceWait::reachesReadyInstance).limit(Math.max(0, count)).forEach(next::add);
        released += next.size();
        next.forEach(InstanceWait::release);
    }
}
