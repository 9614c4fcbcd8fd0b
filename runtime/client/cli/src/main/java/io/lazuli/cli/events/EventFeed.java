package io.lazuli.cli.events;

import io.lazuli.api.monitor.EventApi;
import io.lazuli.api.monitor.EventApi.Event;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads each event once. Ids are the same on all nodes and grow in the order of recording, so the greatest one read is all that
 * it keeps. Times are not in that order.
 */
final class EventFeed {

    private static final int MAX_PAGE_EVENTS = 1_000;

    private final AdminClient admin;
    private final String subject;
    private final Predicate<Event> wanted;
    private long lastId;

    /** @param subject empty for any */
    EventFeed(AdminClient admin, String subject, Predicate<Event> wanted) {
        this.admin = admin;
        this.subject = subject;
        this.wanted = wanted;
    }

    /** The newest {@code max} of the events since the call before, oldest first. A call that fails changes nothing. */
    List<Reply<Event>> next(int max) {
        List<Reply<Event>> found = new ArrayList<>();
        long newestId = lastId;
        Long marker = null;
        do {
            Reply<EventApi.Events> page = admin.ask(EventApi.LIST, new EventApi.ListEvents(
                    null, null, subject.isEmpty() ? null : subject, null, marker, MAX_PAGE_EVENTS, lastId));
            for (Reply<Event> event : page.elements(EventApi.Events::events, "events")) {
                newestId = Math.max(newestId, event.value().id());
                // A node of an earlier release ignores the lower bound.
                if (event.value().id() > lastId && found.size() < max && wanted.test(event.value())) {
                    found.add(event);
                }
            }
            marker = page.value().nextMarker() == null ? null : Long.valueOf(page.value().nextMarker());
        } while (marker != null && marker > lastId && found.size() < max);
        lastId = newestId;
        return found.reversed();
    }
}
