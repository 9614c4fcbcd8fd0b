package io.lazuli.gateway.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Decides for one request which instance is tried next, and when. */
public final class Attempts {

    /** A request that crashes instances must not reach them all. Refused connections do not count. */
    public static final int MAX_SENDS = 3;
    /** Before an instance is tried again, and before the last send: the instances of a dying process fail one by one. */
    public static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<Upstream> failed = new ArrayList<>();
    private int sends;
    private long backoffEndNanos;
    private boolean waiting;
    private long waitingSinceNanos;

    /** Returns an instance that the caller must release, or null if none is to be tried now. */
    public Upstream acquire(ServedRole role, long nowNanos) {
        boolean backingOff = !failed.isEmpty() && nowNanos - backoffEndNanos < 0;
        if (backingOff && sends == MAX_SENDS - 1) {
            return null;
        }
        Upstream chosen;
        do {
            chosen = role.leastLoaded(failed, nowNanos);
            if (chosen == null && !backingOff) {
                failed.clear();
                chosen = role.leastLoaded(failed, nowNanos);
            }
        } while (chosen != null && !chosen.acquire());
        return chosen;
    }

    public void sent() {
        sends++;
        waiting = false;
    }

    public void failed(Upstream upstream, long nowNanos) {
        upstream.avoid(nowNanos);
        failed.add(upstream);
        backoffEndNanos = nowNanos + BACKOFF_NANOS;
    }

    public int sends() {
        return sends;
    }

    /** Notes that no instance could be acquired. Returns for how long that has kept the request from being sent. */
    public long waitedNanos(long nowNanos) {
        if (!waiting) {
            waiting = true;
            waitingSinceNanos = nowNanos;
        }
        return nowNanos - waitingSinceNanos;
    }
}
