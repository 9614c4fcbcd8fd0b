package io.lazuli.monitor.metrics;

import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.monitor.load.RoleTally;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.HttpURLConnection;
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
    private final Busiest<RoleName, NamedMeters<Timer>> stagedRoles;
    private final Busiest<RoleName, NamedMeters<Counter>> maintenanceAnswers;

    GatewayRequests(MeterRegistry registry, int maxNames, RequestLogger logger, Tracing tracing, RequestCounter all) {
        this.all = all;
        this.logger = logger;
        this.tracing = tracing;
        roles = timers(registry, maxNames, "lazuli.gateway.request.duration", "Web requests; streams until their answer begins");
        stagedRoles = timers(registry, maxNames, "lazuli.gateway.staged.request.duration",
                "The part of the web requests that staged versions served");
        maintenanceAnswers = new Busiest<>(maxNames, RoleName.OTHER, role -> new NamedMeters<>(registry, key -> Counter
                .builder("lazuli.gateway.maintenance.answers").description("Requests that were turned away for maintenance")
                .tags(role.labels()).register(registry)), NamedMeters::remove);
    }

    private static Busiest<RoleName, NamedMeters<Timer>> timers(MeterRegistry registry, int maxNames, String name, String help) {
        return new Busiest<>(maxNames, RoleName.OTHER, role -> new NamedMeters<>(registry, status -> Histograms.of(name, help)
                .tags(role.labels("status", status)).register(registry)), NamedMeters::remove);
    }

    List<RoleTally> tallies(long nowNanos) {
        return byRole.read(nowNanos);
    }

    void rank(long nowNanos) {
        roles.rank(nowNanos);
        stagedRoles.rank(nowNanos);
        maintenanceAnswers.rank(nowNanos);
    }

    @Override
    public Observation begin(String deployment, HttpHeaders headers) {
        Tracing.Span span = tracing.begin(headers::getAll, 0);
        span.passOn(headers);
        return (request, times) -> {
            RoleName role = new RoleName(deployment, request.role());
            if (request.maintenance()) {
                maintenanceAnswers.use(role).get("").ifPresent(Counter::increment);
            } else {
                measure(role, request, times.totalNanos());
            }
            // Maintenance is no failure, and must not use up the lines of the log.
            int judgedStatus = request.maintenance() ? HttpURLConnection.HTTP_OK : request.status();
            logger.finished(span, judgedStatus, times.totalNanos(), () -> details(deployment, request, times));
        };
    }

    private void measure(RoleName role, LoggedRequest request, long durationNanos) {
        all.count(request.status(), durationNanos);
        byRole.count(role, request.status(), durationNanos);
        String statusClass = STATUS_CLASSES.get(Math.clamp(request.status() / 100, 1, STATUS_CLASSES.size()) - 1);
        roles.use(role).get(statusClass).ifPresent(timer -> timer.record(durationNanos, TimeUnit.NANOSECONDS));
        if (request.staged()) {
            stagedRoles.use(role).get(statusClass).ifPresent(timer -> timer.record(durationNanos, TimeUnit.NANOSECONDS));
        }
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
