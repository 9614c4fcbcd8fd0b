package io.lazuli.api.monitor;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InQuery;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;

/** What has happened in the cloud. */
public final class EventApi {

    public static final Endpoint<ListEvents, Events> LIST = Endpoint.get(
            "/events", Permission.READ, ListEvents.class, Events.class, "Lists events, the newest first").on(Target.ANY);

    private EventApi() {}

    /** What an event is about. */
    public enum Kind { NODE, WARNING, DEPLOYMENT, INSTANCE, JOB, ACCOUNT, LOG, DATABASE }

    /** In ascending order. */
    public enum Severity { INFO, WARNING, ERROR }

    public record ListEvents(
            @InQuery Kind kind,
            @InQuery(value = "The lowest that is listed", fallback = "info") Severity severity,
            @InQuery(value = "A node, deployment, account or database", fallback = "") String subject,
            @InQuery(value = "A part of the message, in any letter case", fallback = "") String text,
            @InQuery("The nextMarker of the page before") @Range(min = 1) Long marker,
            @InQuery(fallback = "100") @Range(min = 1, max = 1_000) Integer maxResults,
            @InQuery("Only events with a greater id. Ids grow in the order of recording") @Range(min = 0) Long after) {}

    public record Events(List<Event> events, @Omittable String nextMarker) {}

    /**
     * @param action what has happened, as a word for programs, such as {@code joined}
     * @param project in which it has happened; null for the default project, and for what belongs to none
     */
    public record Event(long id, long atMillis, String severity, String kind, String action, String subject, String message,
            @Omittable String project) {}
}
