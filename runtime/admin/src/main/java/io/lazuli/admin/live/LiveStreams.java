package io.lazuli.admin.live;

import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server-sent events of {@code /live}. One timer samples for all streams, and runs only while one is open. Each event
 * replaces the one before, so a reader that is behind misses some and nothing piles up. Lives on the server's event loop.
 */
public final class LiveStreams {

    private static final Logger LOG = LoggerFactory.getLogger(LiveStreams.class);
    private static final long INTERVAL_MILLIS = 2_000;
    private static final long SAMPLE_TIMEOUT_MILLIS = 10_000;
    /** How soon a browser comes back after the end of its stream. */
    private static final long RETRY_MILLIS = 500;

    private final int maxStreams;
    private final long lifetimeMillis;
    private final List<Topic> topics;
    /** Each with the timer that ends it. */
    private final Map<HttpServerResponse, Long> streams = new HashMap<>();
    private long samplingTimer;
    private volatile Context loop;
    private volatile boolean stopped;

    public LiveStreams(AdminSettings settings, List<RouteTable.Source<?>> sources) {
        this.maxStreams = settings.maxLiveStreams();
        this.lifetimeMillis = settings.liveStreamLifetimeMillis();
        this.topics = sources.stream().map(Topic::new).toList();
    }

    /** For a request whose access has been checked. Throws an {@link ApiException} if there is no place for it. */
    public void open(RoutingContext request) {
        loop = request.vertx().getOrCreateContext();
        if (stopped) {
            throw ApiException.busy("this node is stopping");
        }
        if (streams.size() >= maxStreams) {
            throw ApiException.busy("this node already serves " + maxStreams + " live streams (lazuli.admin.max-live-streams)");
        }
        HttpServerResponse stream = request.response().setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream").putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        streams.put(stream, loop.owner().setTimer(lifetimeMillis, timer -> end(stream)));
        request.addEndHandler(closed -> forget(stream));
        stream.write("retry: " + RETRY_MILLIS + "\n\n");
        if (streams.size() == 1) {
            samplingTimer = loop.owner().setPeriodic(0, INTERVAL_MILLIS, timer -> topics.forEach(Topic::sample));
        } else {
            topics.forEach(topic -> send(stream, topic.latest));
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
        Long timer = streams.remove(stream);
        if (timer == null) {
            return;
        }
        loop.owner().cancelTimer(timer);
        if (streams.isEmpty()) {
            loop.owner().cancelTimer(samplingTimer);
            topics.forEach(topic -> topic.latest = "");
        }
    }

    private static void send(HttpServerResponse stream, String event) {
        if (!event.isEmpty() && !stream.closed() && !stream.writeQueueFull()) {
            stream.write(event);
        }
    }

    /** One name of events, with at most one sample under way. */
    private final class Topic {

        private final String name;
        private final boolean repeats;
        private final Supplier<CompletionStage<? extends Record>> source;
        private String latest = "";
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
                    .onSuccess(event -> publish(
                            "event: " + name + "\ndata: " + new String(ApiJson.write(event), StandardCharsets.UTF_8) + "\n\n"))
                    .onFailure(failure -> {
                        LOG.debug("no sample of {}", name, failure);
                        repeat();
                    });
        }

        private void repeat() {
            if (repeats) {
                publish(latest);
            }
        }

        private void publish(String event) {
            latest = streams.isEmpty() ? "" : event;
            List.copyOf(streams.keySet()).forEach(stream -> send(stream, event));
        }
    }
}
