package io.lazuli.gateway;

import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.routing.ServedRole;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Map;

/** The place of one held request, in the {@link HeldRequestLimiter} and in its {@link HeldRequestQueue}. */
final class Hold {

    /** About what the objects of one header take beside its text. */
    private static final int BYTES_PER_HEADER = 96;

    private final HeldRequestLimiter limiter;
    private final HeldRequestQueue queue;
    private final InstanceWait request;
    private long bytes;

    private Hold(HeldRequestLimiter limiter, HeldRequestQueue queue, InstanceWait request, long bytes) {
        this.limiter = limiter;
        this.queue = queue;
        this.request = request;
        this.bytes = bytes;
        queue.add(request);
    }

    /**
     * Null if there is no room.
     *
     * @param otherBytes of the target, and of the body so far
     */
    static Hold tryTake(ProxyLoop loop, ServedRole role, InstanceWait request, HttpHeaders headers, long otherBytes) {
        long bytes = otherBytes;
        for (Map.Entry<String, String> header : headers) {
            bytes += header.getKey().length() + header.getValue().length() + BYTES_PER_HEADER;
        }
        HeldRequestLimiter limiter = loop.shared.holdLimiter;
        return limiter.tryEnter(role.demand(), bytes) ? new Hold(limiter, loop.queueOf(role), request, bytes) : null;
    }

    boolean isFor(RoleDemand demand) {
        return queue.demand() == demand;
    }

    boolean tryGrow(int moreBytes) {
        boolean fits = limiter.tryGrow(queue.demand(), moreBytes);
        bytes += fits ? moreBytes : 0;
        return fits;
    }

    /** To be called once. */
    void leave() {
        queue.remove(request);
        limiter.leave(queue.demand(), bytes);
    }

    /** After {@link #leave}: the instance has begun its answer. */
    void answered() {
        queue.answered();
    }
}
