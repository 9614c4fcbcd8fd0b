package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.visits.VisitCounters;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpResponseStatus;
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
    /** Null unless this is an admitted request of a visitor. */
    private VisitCounters.Counters visits;
    private boolean atLiveAddress;
    private boolean turnedAway;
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

    /** A visitor has passed the limits and the sign-in of this role. Refusals do not count, since they have no side. */
    void admittedVisitor(WebRoleInfo routed) {
        if (visits == null) {
            visits = shared.visits.of(routed.deployment());
            atLiveAddress = !routed.staged();
            if (atLiveAddress) {
                visits.underWay().increment();
            }
        }
    }

    /** Maintenance ends the request. */
    void turnedAway() {
        turnedAway = true;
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

    /** Must be called exactly once, with the role of the side that has served. */
    void report(WebRoleInfo role, int status, RequestObserver.Times times) {
        long nowNanos = shared.clock.nanos();
        // A stream that maintenance ends keeps its own status.
        boolean maintenance = turnedAway && status == HttpResponseStatus.SERVICE_UNAVAILABLE.code();
        if (atLiveAddress) {
            visits.underWay().decrement();
        }
        if (visits != null && !maintenance) {
            (role.staged() ? visits.staged() : visits.live()).add(status, times.totalNanos(), nowNanos);
        }
        LoggedRequest logged = new LoggedRequest(
                shared.clock.epochMillis(), request.method().name(), RequestLog.printable(request.target().path()), status,
                TimeUnit.NANOSECONDS.toMicros(nowNanos - startNanos), role.role(), lastInstance, requestId, role.staged(),
                maintenance);
        shared.log.add(role.deployment(), logged);
        observation.end(logged, times);
    }
}
