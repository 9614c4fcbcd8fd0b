package io.lazuli.gateway;

import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.routing.ServedRole;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Map;

/** The place of one held request, in the {@link HeldRequestLimiter} and in its {@link HeldRequestQueue}. */
final class Hold {

    /** About what the objects of one header take beside its text. */
    private static final int BYTES_PER_HEADER = 96;

    private final HeldRequestLimiter room;
    private final HeldRequestQueue line;
    private final InstanceWait request;
    private long bytes;

    private Hold(HeldRequestLimiter room, HeldRequestQueue line, InstanceWait request, long bytes) {
        this.room = room;
        this.line = line;
        this.request = request;
        this.bytes = bytes;
        line.add(request);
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
        HeldRequestLimiter room = loop.shared.holdRoom;
        return room.tryEnter(role.demand(), bytes) ? new Hold(room, loop.lineOf(role), request, bytes) : null;
    }

    boolean isFor(RoleDemand demand) {
        return line.demand() == demand;
    }

    boolean tryGrow(int moreBytes) {
        boolean fits = room.tryGrow(line.demand(), moreBytes);
        bytes += fits ? moreBytes : 0;
        return fits;
    }

    /** To be called once. */
    void leave() {
        line.remove(request);
        room.leave(line.demand(), bytes);
    }

    /** After {@link #leave}: the instance has begun its answer. */
    void answered() {
        line.answered();
    }
}
