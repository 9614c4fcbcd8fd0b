package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.host.WebRoleInfo;
import java.util.concurrent.TimeUnit;

/** Counts one request as demand of its role, times its phases, and reports its end to the request log and the observer. */
final class RequestAccounting {

    private final SharedState shared;
    private final RequestHead request;
    private final String requestId;
    private final long startNanos;
    private final RequestObserver.Observation observation;
    /** Where this request is counted; null if nowhere. */
    private RoleDemand counted;
    private String lastInstance = "";
    private int sends;
    private long sentNanos;
    private long answeredNanos;

    RequestAccounting(SharedState shared, WebRoleInfo role, RequestHead request, String requestId, long startNanos) {
        this.shared = shared;
        this.request = request;
        this.requestId = requestId;
        this.startNanos = startNanos;
        observation = shared.observer.begin(role.deployment(), request.headers());
    }

    /** @param demand null to count the request nowhere */
    void countIn(RoleDemand demand, long nowNanos) {
        if (demand != counted) {
            counted = RoleDemand.move(counted, demand, nowNanos);
        }
    }

    void sent(long nowNanos) {
        sends++;
        sentNanos = nowNanos;
    }

    void reached(String instance) {
        lastInstance = instance;
    }

    void answered(long nowNanos) {
        answeredNanos = nowNanos;
    }

    /** @param inFlight whether an instance or entity has the request now */
    RequestObserver.Times times(boolean inFlight, AnswerRelay answer, long nowNanos) {
        long dispatchedNanos = inFlight ? sentNanos : nowNanos;
        long begunNanos = answer.begun() ? answeredNanos : nowNanos;
        return new RequestObserver.Times(dispatchedNanos - startNanos, begunNanos - dispatchedNanos,
                answer.stream() ? 0 : nowNanos - begunNanos, sends);
    }

    /** Must be called exactly once. */
    void report(WebRoleInfo role, int status, RequestObserver.Times times) {
        LoggedRequest logged = new LoggedRequest(
                shared.clock.epochMillis(), request.method().name(), RequestLog.printable(request.target().path()), status,
                TimeUnit.NANOSECONDS.toMicros(shared.clock.nanos() - startNanos), role.role(), lastInstance, requestId);
        shared.log.add(role.deployment(), logged);
        observation.end(logged, times);
    }
}
