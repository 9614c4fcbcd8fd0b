package io.lazuli.monitor.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** What has happened in the cloud. Stages fail with {@link ApiException}. */
public interface EventLog {

    /** The newest events that pass the filter and have an id of at most {@code fromId}. */
    CompletionStage<EventPage> read(Filter filter, long fromId, int maxResults);

    /** The same with only these events. Its pages are full all the same. */
    EventLog only(Predicate<Event> events);

    /** What an event is about. The names are stored. */
    enum Kind { NODE, WARNING, DEPLOYMENT, INSTANCE, JOB, ACCOUNT, LOG, DATABASE }

    /** In ascending order. The names are stored. */
    enum Severity { INFO, WARNING, ERROR }

    /**
     * @param action what has happened, as a word for programs, such as {@code joined} or {@code rolled-back}
     * @param subject the node, deployment, account or database; empty if it is about the whole cloud
     * @param message a sentence for people
     * @param project that had the subject then; null for the default project, as in events that are older than projects
     */
    record Event(long atMillis, Severity severity, Kind kind, String action, String subject, String message,
            @JsonInclude(JsonInclude.Include.NON_NULL) String project) {

        public Event(long atMillis, Severity severity, Kind kind, String action, String subject, String message) {
            this(atMillis, severity, kind, action, subject, message, null);
        }

        public Resource resource() {
            return switch (kind) {
                case DEPLOYMENT, INSTANCE, JOB -> Resource.deployment(subject);
                case ACCOUNT -> Resource.account(subject);
                case DATABASE -> Resource.database(subject);
                case NODE, WARNING, LOG -> Resource.CLOUD;
            };
        }

        /** For an event whose resource is not the cloud. */
        String projectOrDefault() {
            return Objects.requireNonNullElse(project, Resource.DEFAULT_PROJECT);
        }

        Event in(String other) {
            return new Event(atMillis, severity, kind, action, subject, message, other);
        }
    }

    /** @param id counts the events of the cloud from 1 */
    record Entry(long id, Event event) {}

    /** @param entries the newest first */
    record EventPage(List<Entry> entries, OptionalLong nextId) {}

    /**
     * @param severity the lowest that passes
     * @param subject empty for any
     * @param text a part of the message, in any letter case
     * @param afterId only greater ids are read; 0 for all
     */
    record Filter(Optional<Kind> kind, Severity severity, String subject, String text, long afterId) {

        public Filter(Optional<Kind> kind, Severity severity, String subject, String text) {
            this(kind, severity, subject, text, 0);
        }

        public boolean passes(Event event) {
            return kind.orElse(event.kind()) == event.kind() && event.severity().compareTo(severity) >= 0
                    && (subject.isEmpty() || subject.equals(event.subject()))
                    && event.message().toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
        }
    }
}
