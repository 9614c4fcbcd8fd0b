package io.lazuli.monitor.events;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Routes;
import io.lazuli.api.View;
import io.lazuli.api.monitor.EventApi;
import io.lazuli.monitor.events.EventLog.Entry;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Filter;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.service.projects.Projects;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Shows the cloud's events. */
public record EventRoutes(EventLog log, Projects projects) {

    public void addTo(Routes routes) {
        routes.serve(EventApi.LIST, (request, call) ->
                routes.view(call).thenCompose(this::visibleIn).thenCompose(visible -> list(visible, request)));
    }

    private CompletionStage<EventLog> visibleIn(View view) {
        return view.seesAll() ? CompletableFuture.completedStage(log)
                : projects.list().thenApply(all -> log.only(VisibleEvents.of(view, all)));
    }

    private static CompletionStage<EventApi.Events> list(EventLog log, EventApi.ListEvents request) {
        Filter filter = new Filter(Optional.ofNullable(request.kind()).map(kind -> Kind.valueOf(kind.name())),
                Severity.valueOf(request.severity().name()), request.subject(), request.text().strip(),
                Objects.requireNonNullElse(request.after(), 0L));
        return log.read(filter, Objects.requireNonNullElse(request.marker(), Long.MAX_VALUE), request.maxResults())
                .thenApply(page -> new EventApi.Events(page.entries().stream().map(EventRoutes::event).toList(),
                        page.nextId().isPresent() ? Long.toString(page.nextId().getAsLong()) : null));
    }

    private static EventApi.Event event(Entry entry) {
        Event event = entry.event();
        return new EventApi.Event(entry.id(), event.atMillis(), ApiJson.word(event.severity()), ApiJson.word(event.kind()),
                event.action(), event.subject(), event.message(), event.project());
    }
}
