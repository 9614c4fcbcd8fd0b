package io.lazuli.monitor.events;

import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.monitor.events.EventLog.Entry;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Filter;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/** Shows the cloud's events. Keeps no state. */
public final class EventRoutes {

    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 1_000;

    private final EventLog log;

    public EventRoutes(EventLog log) {
        this.log = log;
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        Filter filter = new Filter(
                Parameters.choice(request, "kind", Kind.class),
                Parameters.choice(request, "severity", Severity.class).orElse(Severity.INFO),
                Parameters.text(request, "subject", ""), Parameters.text(request, "text", "").strip());
        long fromId = Parameters.number(request, "marker", Long.MAX_VALUE, 1, Long.MAX_VALUE);
        return log.read(filter, fromId, (int) Parameters.number(request, "maxResults", DEFAULT_PAGE, 1, MAX_PAGE))
                .thenApply(page -> {
            JsonObject json = new JsonObject().put("events", AdminJson.array(page.entries(), EventRoutes::json));
            page.nextId().ifPresent(id -> json.put("nextMarker", Long.toString(id)));
            return Answer.ok(json);
        });
    }

    private static JsonObject json(Entry entry) {
        Event event = entry.event();
        return new JsonObject().put("id", entry.id()).put("atMillis", event.atMillis())
                .put("severity", event.severity().name().toLowerCase(Locale.ROOT))
                .put("kind", event.kind().name().toLowerCase(Locale.ROOT))
                .put("action", event.action()).put("subject", event.subject()).put("message", event.message());
    }
}
