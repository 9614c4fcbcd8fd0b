package io.lazuli.samples.teamsite.inbox;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.people.Person;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Tells open pages that their person's inbox has changed. An event has no content: the page asks for that, with its rights of
 * that moment. One query a second serves all pages of an instance, and needs no care after a failover.
 */
@Component
final class LiveInbox {

    private static final Logger LOG = LoggerFactory.getLogger(LiveInbox.class);
    private static final int MAX_STREAMS = 2_000;
    private static final int MAX_STREAMS_OF_PERSON = 20;
    /** A stream of a page that has gone is noticed only by a write. The browser opens a new one by itself. */
    private static final Duration STREAM_LIFETIME = Duration.ofMinutes(10);
    private static final int HEARTBEAT_SECONDS = 15;

    private record Listener(String personId, AtomicReference<String> lastMark) {}

    private final Map<SseEmitter, Listener> listeners = new ConcurrentHashMap<>();
    private final Inbox inbox;

    LiveInbox(Inbox inbox) {
        this.inbox = inbox;
    }

    SseEmitter open(Person person) {
        if (listeners.size() >= MAX_STREAMS) {
            throw Refusal.busy("Too many pages are open.");
        }
        List<SseEmitter> own = listeners.entrySet().stream().filter(entry -> entry.getValue().personId().equals(person.id()))
                .map(Map.Entry::getKey).toList();
        if (own.size() >= MAX_STREAMS_OF_PERSON) {
            own.forEach(this::end);
        }
        SseEmitter stream = new SseEmitter(STREAM_LIFETIME.toMillis());
        stream.onTimeout(() -> end(stream));
        stream.onCompletion(() -> listeners.remove(stream));
        listeners.put(stream, new Listener(person.id(), new AtomicReference<>()));
        return stream;
    }

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void tellChanges() {
        Map<SseEmitter, Listener> open = Map.copyOf(listeners);
        if (!open.isEmpty()) {
            Map<String, String> marks = inbox.marks(open.values().stream().map(Listener::personId).collect(Collectors.toSet()));
            open.forEach((stream, listener) -> {
                String mark = marks.getOrDefault(listener.personId(), "0");
                if (!mark.equals(listener.lastMark().getAndSet(mark))) {
                    send(stream, SseEmitter.event().data("changed"));
                }
            });
        }
    }

    @Scheduled(fixedDelay = HEARTBEAT_SECONDS, timeUnit = TimeUnit.SECONDS)
    void sendHeartbeats() {
        listeners.keySet().forEach(stream -> send(stream, SseEmitter.event().comment("")));
    }

    private void send(SseEmitter stream, SseEmitter.SseEventBuilder event) {
        try {
            stream.send(event);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("A page has gone", e);
            listeners.remove(stream);
        }
    }

    /** A graceful stop would wait for the streams. */
    @EventListener(ContextClosedEvent.class)
    void endAll() {
        listeners.keySet().forEach(this::end);
    }

    private void end(SseEmitter stream) {
        listeners.remove(stream);
        stream.complete();
    }
}
