package io.lazuli.monitor.metrics;

import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.net.HttpURLConnection;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures, traces and logs the requests of the storage front ends. */
final class StorageRequests implements RequestListener {

    private static final String REQUESTS = "lazuli.account.requests";
    private static final String RECEIVED = "lazuli.account.received.bytes";
    private static final String SENT = "lazuli.account.sent.bytes";
    private static final Map<String, String> HELP = Map.of(
            REQUESTS, "Storage requests", RECEIVED, "Bodies of storage requests", SENT, "Bodies of storage answers");

    /** Of a container, table or queue, as it is sent. */
    private static final Pattern NAME = Pattern.compile("(\\$|%24)?[\\w-]*");

    private record Kind(StorageService service, String operation, int status) {}

    private final MeterRegistry registry;
    private final RequestLogger logger;
    private final Tracing tracing;
    private final RequestCounter all;
    private final Map<Kind, Timer> durations = new ConcurrentHashMap<>();
    private final Map<FinishedRequest.Credentials, Counter> credentials = new ConcurrentHashMap<>();
    private final Busiest<String, NamedMeters<Counter>> accounts;

    StorageRequests(MeterRegistry registry, int maxNames, RequestLogger logger, Tracing tracing, RequestCounter all) {
        this.all = all;
        this.registry = registry;
        this.logger = logger;
        this.tracing = tracing;
        accounts = new Busiest<>(maxNames, Busiest.OTHER, account -> new NamedMeters<>(registry, name ->
                Counter.builder(name).description(HELP.get(name)).tag("account", account).register(registry)),
                NamedMeters::remove);
    }

    void rank(long nowNanos) {
        accounts.rank(nowNanos);
    }

    @Override
    public void finished(FinishedRequest request) {
        long latencyNanos = request.times().totalNanos() - request.times().pollNanos();
        all.count(request.status(), latencyNanos);
        durations.computeIfAbsent(new Kind(request.service(), request.operation(), request.status()), this::timer)
                .record(latencyNanos, TimeUnit.NANOSECONDS);
        credentials.computeIfAbsent(request.credentials(), this::counter).increment();
        NamedMeters<Counter> account = accounts.use(accountExists(request) ? request.account() : Busiest.OTHER);
        account.get(REQUESTS).ifPresent(Counter::increment);
        account.get(RECEIVED).ifPresent(counter -> counter.increment((double) request.bytesIn()));
        account.get(SENT).ifPresent(counter -> counter.increment((double) request.bytesOut()));
        Tracing.Span span = tracing.begin(request.http().headers()::getAll, request.times().totalNanos());
        logger.finished(span, request.status(), latencyNanos, () -> details(request));
    }

    /** Anybody can make up names. */
    private static boolean accountExists(FinishedRequest request) {
        return switch (request.credentials()) {
            case SAS, SHARED_KEY, TOKEN, DELEGATION_SAS, PASSWORD -> true;
            case ANONYMOUS, UNVERIFIED -> request.status() < HttpURLConnection.HTTP_MULT_CHOICE;
        };
    }

    private Counter counter(FinishedRequest.Credentials kind) {
        return Counter.builder("lazuli.storage.credentials").description("Storage requests by the kind of their credentials")
                .tag("kind", lower(kind.name())).register(registry);
    }

    private Timer timer(Kind kind) {
        return Histograms.of("lazuli.storage.request.duration", "Storage requests, without the wait of a long poll")
                .tags("service", lower(kind.service().name()), "operation", lower(kind.operation()))
                .tag("status", Integer.toString(kind.status())).register(registry);
    }

    private static RequestDetails details(FinishedRequest request) {
        FinishedRequest.Times times = request.times();
        String service = lower(request.service().name());
        return new RequestDetails(service + " " + lower(request.operation()))
                .text("request_id", Objects.requireNonNullElse(request.http().getHeader("X-Request-Id"), request.requestId()))
                .text("storage_request_id", request.requestId())
                .text("client_request_id", request.http().getHeader("x-ms-client-request-id"))
                .text("account", request.account()).text("service", service).text("operation", lower(request.operation()))
                .text("credentials", lower(request.credentials().name()))
                .text("principal", request.head() == null ? null : request.head().principal().map(Principal::text).orElse(null))
                .http(request.http().method().name(), request.head() == null ? "" : path(request), request.status())
                .text("error", request.errorCode()).count("bytes_in", request.bytesIn()).count("bytes_out", request.bytesOut())
                .time("total_ms", times.totalNanos()).time("receive_ms", times.receiveNanos()).time("poll_ms", times.pollNanos())
                .time("queued_ms", times.queuedNanos()).time("service_ms", times.serviceNanos())
                .time("send_ms", times.sendNanos());
    }

    /** Ends after the container, table or queue, because names of blobs and keys of entities are users' data. */
    private static String path(FinishedRequest request) {
        ServiceRequest head = request.head();
        String below = head.rawBelowAccount();
        boolean inRoot = request.service() == StorageService.BLOB && !below.contains("/")
                && !"container".equals(head.query().first("restype"));
        String account = head.rawPath().substring(0, head.rawPath().length() - below.length());
        return inRoot || head.website() ? account : account + leadingName(below);
    }

    static String leadingName(String rawBelowAccount) {
        Matcher name = NAME.matcher(rawBelowAccount);
        return name.lookingAt() ? name.group() : "";
    }

    private static String lower(String constant) {
        return constant.toLowerCase(Locale.ROOT);
    }
}
