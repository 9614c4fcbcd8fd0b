package io.lazuli.gateway.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Decides for one request which instance is tried next, and when. */
public final class Attempts {

    /** A request that crashes instances must not reach them all. Refused connections do not count. */
    public static final int MAX_SENDS = 3;
    /** How often HTTP/2 instances may refuse a request without processing it. */
    public static final int MAX_REFUSALS = 5;
    /** Before an instance is tried again, and before the last send: the instances of a dying process fail one by one. */
    public static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<Upstream> failed = new ArrayList<>();
    private int sends;
    private int refusals;
    private long backoffEndNanos;
    private boolean waiting;
    private long waitingSinceNanos;

    /**
     * Returns an instance that the caller must release, or null if none is to be tried now.
     *
     * @param affinity null if the role has none
     */
    public Upstream acquire(ServedRole role, Affinity affinity, long nowNanos) {
        boolean backingOff = !failed.isEmpty() && nowNanos - backoffEndNanos < 0;
        if (backingOff && sends == MAX_SENDS - 1) {
            return null;
        }
        Upstream chosen;
        do {
            chosen = choose(role, affinity, nowNanos);
            if (chosen == null && !backingOff) {
                failed.clear();
                chosen = choose(role, affinity, nowNanos);
            }
        } while (chosen != null && !chosen.acquire());
        return chosen;
    }

    /** Takes one of these starting instances after {@link #acquire} has found none, which also ends their backoff. */
    public Upstream acquireStarting(List<Upstream> starting) {
        for (Upstream candidate : starting) {
            if (!failed.contains(candidate) && candidate.acquireStarting()) {
                return candidate;
            }
        }
        return null;
    }

    private Upstream choose(ServedRole role, Affinity affinity, long nowNanos) {
        Upstream own = affinity == null ? null : affinity.choose(role, failed);
        return own != null ? own : role.leastLoaded(failed, nowNanos);
    }

    /** Passes over the instances of this one's version, if the role has Ready ones of another. Returns whether it has. */
    public boolean turnToOtherVersion(ServedRole role, Upstream tried, long nowNanos) {
        List<Upstream> same = role.ready().stream()
                .filter(each -> each.listed().roleGeneration() == tried.listed().roleGeneration()).toList();
        boolean hasOther = same.size() < role.ready().size();
        if (hasOther) {
            failed.addAll(same);
            backoffEndNanos = nowNanos;
        }
        return hasOther;
    }

    public void sent() {
        sends++;
        waiting = false;
    }

    public void failed(Upstream upstream, long nowNanos) {
        upstream.avoid(nowNanos);
        skip(upstream, nowNanos);
    }

    /**
     * Takes back a send that the instance has not processed, and returns whether another may follow. The first refusal says
     * nothing against the instance, because servers renew their connections that way.
     */
    public boolean refused(Upstream upstream, long nowNanos) {
        sends--;
        refusals++;
        if (refusals > 1) {
            skip(upstream, nowNanos);
        }
        return refusals < MAX_REFUSALS;
    }

    /** Only this request leaves the instance out. */
    public void skip(Upstream upstream, long nowNanos) {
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
