package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The rows of one execution, as of a head.
 *
 * @param incoming by their numbers, with the inbox
 */
public record HistoryRows(Head head, NavigableMap<Long, Event> incoming, List<EpisodeRow> episodes, Optional<Event> end) {

    /** Empty if the execution was replaced or purged meanwhile. It fails with an {@link IllegalStateException} after damage. */
    public static CompletionStage<Optional<HistoryRows>> read(HubReader rows, Head head) {
        String id = head.getId();
        List<EpisodeRow> episodes = new ArrayList<>();
        CompletionStage<NavigableMap<Long, Event>> events = incoming(rows, head, head.getFirstEvent());
        CompletionStage<Void> actions = head.getEpisodeRows() == 0 ? CompletableFuture.completedStage(null)
                : rows.each(HubRows.episode(id, 0), HubRows.episode(id, head.getEpisodeRows()),
                        row -> episodes.add(HubRows.parse(EpisodeRow.parser(), row.value())));
        CompletionStage<Optional<Event>> ending = head.getEndBytes() == 0 ? CompletableFuture.completedStage(Optional.empty())
                : rows.values(List.of(HubRows.ending(id)))
                        .thenApply(values -> values.getFirst().map(value -> HubRows.parse(Event.parser(), value)));
        return actions.thenCompose(read -> events.thenCombine(ending, (incoming, end) ->
                        new HistoryRows(head, incoming, episodes, end)))
                .thenCompose(read -> rows.head(id).thenApply(
                        now -> now.filter(same -> same.getExecution() == head.getExecution()).map(same -> read.checked())));
    }

    /** Only what no episode has taken. Empty if some of it is gone. */
    public static CompletionStage<Optional<List<Event>>> readInbox(HubReader rows, Head head) {
        return incoming(rows, head, head.getInboxFrom()).thenApply(
                found -> Optional.of(List.copyOf(found.values())).filter(events -> events.size() == inboxEvents(head)));
    }

    public History joined() {
        List<Event> past = new ArrayList<>();
        long taken = head.getFirstEvent();
        for (EpisodeRow row : episodes) {
            if (row.getStartedMillis() != 0) {
                past.add(Events.episodeStarted(row.getStartedMillis()));
                past.addAll(incoming.subMap(taken, row.getTakenTo()).values());
                taken = row.getTakenTo();
            }
            past.addAll(row.getEventsList());
        }
        end.ifPresent(past::add);
        return new History(head, past, List.copyOf(incoming.tailMap(taken).values()));
    }

    private static CompletionStage<NavigableMap<Long, Event>> incoming(HubReader rows, Head head, long from) {
        NavigableMap<Long, Event> events = new TreeMap<>();
        long to = head.getInboxFrom() + head.getInboxCount();
        return from >= to ? CompletableFuture.completedStage(events)
                : rows.each(HubRows.event(head.getId(), from), HubRows.event(head.getId(), to),
                        row -> events.put(HubRows.numberOfEvent(row.key()), HubRows.parse(Event.parser(), row.value())))
                        .thenApply(read -> events);
    }

    private static long inboxEvents(Head head) {
        return head.getInboxList().stream().filter(bytes -> bytes != 0).count();
    }

    private HistoryRows checked() {
        if (episodes.size() != head.getEpisodeRows() || incoming.tailMap(head.getInboxFrom()).size() != inboxEvents(head)) {
            throw new IllegalStateException("rows of the history of " + head.getId() + " are missing");
        }
        return this;
    }
}
