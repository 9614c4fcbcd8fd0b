package io.lazuli.admin.live;

import io.lazuli.admin.access.AdminRequestContext;
import io.lazuli.admin.access.OnLoop;
import io.lazuli.admin.access.TenantLimiter;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Caller;
import io.lazuli.api.RouteTable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server-sent events of {@code /live}. One timer samples for all streams, and runs only while one is open. Each event
 * replaces the one before, so a reader that is behind misses some and nothing piles up. A stream gets what its caller may see
 * at that moment. Lives on the server's event loop.
 */
public final class LiveStreams {

    private static final Logger LOG = LoggerFactory.getLogger(LiveStreams.class);
    private static final long INTERVAL_MILLIS = 2_000;
    private static final long SAMPLE_TIMEOUT_MILLIS = 10_000;
    /** How soon a browser comes back after the end of its stream. */
    private static final long RETRY_MILLIS = 500;

    /** @param timer ends the stream */
    private record Listener(AdminRequestContext requestContext, long timer) {

        Audience audience() {
            return new Audience(requestContext.caller(), requestContext.project());
        }
    }

    /** Streams that see the same. */
    private record Audience(Caller caller, Optional<String> project) {}

    private final RouteTable routes;
    private final TenantLimiter limiter;
    private final long lifetimeMillis;
    private final List<Topic> topics;
    private final Map<HttpServerResponse, Listener> streams = new HashMap<>();
    private long samplingTimer;
    private volatile Context loop;
    private volatile boolean stopped;

    public LiveStreams(AdminSettings settings, RouteTable routes) {
        this.routes = routes;
        this.limiter = new TenantLimiter(settings.maxLiveStreams(),
                count -> "this node already serves " + count + " live streams (lazuli.admin.max-live-streams)");
        this.lifetimeMillis = settings.liveStreamLifetimeMillis();
        this.topics = routes.sources().stream().map(Topic::new).toList();
    }

    /** For a request whose access has been checked. Throws an {@link ApiException} if there is no place for it. */
    public void open(RoutingContext request) {
        loop = request.vertx().getOrCreateContext();
        if (stopped) {
            throw ApiException.busy("this node is stopping");
        }
        limiter.hold(request);
        HttpServerResponse stream = request.response().setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream").putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        Listener listener =
                new Listener(AdminRequestContext.of(request), loop.owner().setTimer(lifetimeMillis, timer -> end(stream)));
        streams.put(stream, listener);
        listener.requestContext().endBy(() -> end(stream));
        request.addEndHandler(closed -> forget(stream));
        stream.write("retry: " + RETRY_MILLIS + "\n\n");
        if (streams.size() == 1) {
            samplingTimer = loop.owner().setPeriodic(0, INTERVAL_MILLIS, timer -> topics.forEach(Topic::sample));
        } else {
            topics.forEach(topic -> topic.tell(listener.audience(), List.of(stream)));
        }
    }

    /** Ends all streams and refuses new ones. Any thread. */
    public void stop() {
        stopped = true;
        Context used = loop;
        if (used != null) {
            used.runOnContext(now -> List.copyOf(streams.keySet()).forEach(this::end));
        }
    }

    private void end(HttpServerResponse stream) {
        forget(stream);
        if (stream.closed()) {
            return;
        }
        if (stream.writeQueueFull()) {
            stream.reset();
        } else {
            stream.end();
        }
    }

    private void forget(HttpServerResponse stream) {
        Listener listener = streams.remove(stream);
        if (listener == null) {
            return;
        }
        loop.owner().cancelTimer(listener.timer());
        if (streams.isEmpty()) {
            loop.owner().cancelTimer(samplingTimer);
            topics.forEach(topic -> topic.latest = Optional.empty());
        }
    }

    private void send(HttpServerResponse stream, String event) {
        if (streams.containsKey(stream) && !stream.closed() && !stream.writeQueueFull()) {
            stream.write(event);
        }
    }

    /** One name of events, with at most one sample under way. */
    private final class Topic {

        private final String name;
        private final boolean repeats;
        private final Supplier<CompletionStage<? extends Record>> source;
        private Optional<Record> latest = Optional.empty();
        private boolean sampling;

        Topic(RouteTable.Source<?> feed) {
            this.name = feed.feed().name();
            this.repeats = feed.feed().repeats();
            this.source = feed.sample()::get;
        }

        void sample() {
            if (sampling) {
                repeat();
                return;
            }
            sampling = true;
            Future.succeededFuture()
                    .compose(now -> Future.fromCompletionStage(source.get(), loop)
                            .timeout(SAMPLE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                    .onComplete(done -> sampling = false)
                    .onSuccess(this::publish)
                    .onFailure(failure -> {
                        LOG.debug("no sample of {}", name, failure);
                        repeat();
                    });
        }

        private void repeat() {
            if (repeats) {
                latest.ifPresent(this::publish);
            }
        }

        private void publish(Record event) {
            latest = streams.isEmpty() ? Optional.empty() : Optional.of(event);
            streams.keySet().stream().collect(Collectors.groupingBy(stream -> streams.get(stream).audience()))
                    .forEach(this::tell);
        }

        /** An event that is filtered only after the next one has come is dropped. */
        void tell(Audience audience, List<HttpServerResponse> listening) {
            latest.ifPresent(event -> Future.succeededFuture()
                    .compose(now -> OnLoop.of(routes.visible(event, audience.caller(), audience.project())))
                    .map(visible -> visible.filter(shown -> latest.equals(Optional.of(event))).map(this::text))
                    .onSuccess(text -> text.ifPresent(shown -> listening.forEach(stream -> send(stream, shown))))
                    .onFailure(failure -> LOG.debug("no view of {}", name, failure)));
        }

        private String text(Record event) {
            return "event: " + name + "\ndata: " + new String(ApiJson.write(event), StandardCharsets.UTF_8) + "\n\n";
        }
    }
}
