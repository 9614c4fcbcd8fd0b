package io.lazuli.monitor.metrics;

import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.monitor.load.RoleTally;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures, traces and logs the requests that the gateway routes to roles. */
final class GatewayRequests implements RequestObserver {

    /** A role may answer with any number. */
    private static final List<String> STATUS_CLASSES = List.of("1xx", "2xx", "3xx", "4xx", "5xx");

    private final RequestLogger logger;
    private final Tracing tracing;
    private final RequestCounter all;
    private final RoleCounters byRole = new RoleCounters();
    private final Busiest<RoleName, NamedMeters<Timer>> roles;

    GatewayRequests(MeterRegistry registry, int maxNames, RequestLogger logger, Tracing tracing, RequestCounter all) {
        this.all = all;
        this.logger = logger;
        this.tracing = tracing;
        roles = new Busiest<>(maxNames, RoleName.OTHER, role -> new NamedMeters<>(registry, status -> Histograms
                .of("lazuli.gateway.request.duration", "Web requests; streams until their answer begins")
                .tags(role.labels("status", status)).register(registry)), NamedMeters::remove);
    }

    List<RoleTally> tallies(long nowNanos) {
        return byRole.read(nowNanos);
    }

    void rank(long nowNanos) {
        roles.rank(nowNanos);
    }

    @Override
    public Observation begin(String deployment, HttpHeaders headers) {
        Tracing.Span span = tracing.begin(headers::getAll, 0);
        span.passOn(headers);
        return (request, times) -> {
            all.count(request.status(), times.totalNanos());
            RoleName role = new RoleName(deployment, request.role());
            byRole.count(role, request.status(), times.totalNanos());
            roles.use(role)
                    .get(STATUS_CLASSES.get(Math.clamp(request.status() / 100, 1, STATUS_CLASSES.size()) - 1))
                    .ifPresent(timer -> timer.record(times.totalNanos(), TimeUnit.NANOSECONDS));
            logger.finished(span, request.status(), times.totalNanos(), () -> details(deployment, request, times));
        };
    }

    private static RequestDetails details(String deployment, LoggedRequest request, RequestObserver.Times times) {
        return new RequestDetails("gateway " + deployment + "/" + request.role())
                .text("request_id", request.requestId()).text("deployment", deployment).text("role", request.role())
                .text("instance", request.instance()).http(request.method(), request.path(), request.status())
                .count("attempts", times.attempts()).time("total_ms", times.totalNanos())
                .time("dispatch_ms", times.dispatchNanos()).time("instance_ms", times.instanceNanos())
                .time("send_ms", times.sendNanos());
    }
}
