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
 * The events of one execution, as of a head.
 *
 * @param past with suspensions, and with the end of a finished workflow
 * @param inbox what no episode has taken
 */
public record History(Head head, List<Event> past, List<Event> inbox) {

    /** Empty if the execution was replaced or purged meanwhile. */
    public static CompletionStage<Optional<History>> read(HubReader rows, Head head) {
        String id = head.getId();
        NavigableMap<Long, Event> incoming = new TreeMap<>();
        List<EpisodeRow> episodes = new ArrayList<>();
        CompletionStage<Void> events = rows.each(
                HubRows.event(id, head.getFirstEvent()), HubRows.event(id, head.getInboxFrom() + head.getInboxCount()),
                row -> incoming.put(HubRows.numberOfEvent(row.key()), HubRows.parse(Event.parser(), row.value())));
        CompletionStage<Void> actions = head.getEpisodeRows() == 0 ? CompletableFuture.completedStage(null)
                : rows.each(HubRows.episode(id, 0), HubRows.episode(id, head.getEpisodeRows()),
                        row -> episodes.add(HubRows.parse(EpisodeRow.parser(), row.value())));
        CompletionStage<Optional<Event>> ending = head.getEndBytes() == 0 ? CompletableFuture.completedStage(Optional.empty())
                : rows.values(List.of(HubRows.ending(id)))
                        .thenApply(values -> values.getFirst().map(value -> HubRows.parse(Event.parser(), value)));
        return events.thenCompose(read -> actions).thenCompose(read -> ending).thenCompose(end -> rows.head(id).thenApply(
                now -> now.filter(same -> same.getExecution() == head.getExecution())
                        .map(same -> joined(head, incoming, episodes, end))));
    }

    private static History joined(Head head, NavigableMap<Long, Event> incoming, List<EpisodeRow> episodes, Optional<Event> end) {
        if (episodes.size() != head.getEpisodeRows()
                || incoming.tailMap(head.getInboxFrom()).size() != head.getInboxList().stream().filter(bytes -> bytes != 0)
                .count()) {
            throw new IllegalStateException("rows of the history of " + head.getId() + " are missing");
        }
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

    /** What a worker replays. */
    public List<Event> pastForWorkers() {
        return past.stream().filter(Events::isForWorkers).toList();
    }
}
