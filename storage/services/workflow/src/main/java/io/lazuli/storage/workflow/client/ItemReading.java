package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.EpisodeInRows;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Makes the work items that the deliveries of one session name from the rows. Any thread. */
final class ItemReading {

    /** A row has up to 1.3 MiB. */
    private static final int MAX_CACHED_ROWS = 4;

    /** Within an execution a row never changes. */
    private record RowKey(long hub, long execution, int row) {}

    private final HistoryReads histories;
    /** The activities of a fan-out share their rows. By the ids of their actions; the oldest row comes first. */
    private final SequencedMap<RowKey, Map<Integer, Event>> cachedRows = new LinkedHashMap<>();

    ItemReading(HistoryReads histories) {
        this.histories = histories;
    }

    /** Empty if the work is not open any more. */
    CompletionStage<Optional<WorkItem>> read(HubReader rows, Delivery delivery) {
        WorkItem.Builder item = WorkItem.newBuilder().setToken(delivery.getToken());
        return delivery.hasEpisode()
                ? episode(rows, delivery.getEpisode()).thenApply(read -> read.map(episode -> item.setEpisode(episode).build()))
                : task(rows, delivery).thenApply(read -> read.map(task -> item.setTask(task).build()));
    }

    synchronized void forgetRows() {
        cachedRows.clear();
    }

    private CompletionStage<Optional<EpisodeRequest.Builder>> episode(HubReader rows, EpisodeInRows episode) {
        Head head = episode.getHead();
        EpisodeRequest.Builder request = EpisodeRequest.newBuilder().setId(head.getId())
                .setExecutionId(Events.text(head.getExecutionId())).setContinues(episode.getContinues())
                .setShowsSentSignals(true).addFresh(Events.episodeStarted(episode.getStartedMillis()));
        return !episode.getContinues().isEmpty()
                ? HistoryRows.readInbox(rows, head).thenApply(inbox -> inbox.map(request::addAllFresh))
                : histories.read(rows, head).thenApply(
                        read -> read.map(history -> request.addAllPast(history.pastForWorkers()).addAllFresh(history.inbox())));
    }

    private CompletionStage<Optional<TaskRequest>> task(HubReader rows, Delivery delivery) {
        WorkToken token = WorkToken.parse(delivery.getToken()).orElseThrow();
        String id = token.id();
        RowKey key = new RowKey(token.hub(), token.execution(), delivery.getTask().getEpisodeRow());
        Optional<Map<Integer, Event>> cached = cached(key);
        // The head comes last. If it still has the execution, the rows before it were of that.
        List<byte[]> keys = cached.isPresent() ? List.of(HubRows.task(id, token.taskId()), HubRows.head(id))
                : List.of(HubRows.task(id, token.taskId()), HubRows.episode(id, key.row), HubRows.head(id));
        return rows.values(keys).thenApply(values -> values.stream().anyMatch(Optional::isEmpty) ? Optional.empty()
                : Optional.of(HubRows.parse(Head.parser(), values.getLast().get()))
                        .filter(head -> head.getExecution() == token.execution()).map(head -> {
                            Event scheduled = cached.orElseGet(() -> parse(key, values.get(1).get())).get(token.taskId());
                            if (scheduled == null) {
                                throw new IllegalStateException("a history lacks its activity " + token.taskId());
                            }
                            return Events.taskRequest(id, head.getExecutionId(), scheduled);
                        }));
    }

    private synchronized Optional<Map<Integer, Event>> cached(RowKey key) {
        return Optional.ofNullable(cachedRows.get(key));
    }

    private Map<Integer, Event> parse(RowKey key, byte[] row) {
        Map<Integer, Event> tasks = HubRows.parse(EpisodeRow.parser(), row).getEventsList().stream()
                .filter(Event::hasTaskScheduled).collect(Collectors.toMap(Event::getId, event -> event));
        synchronized (this) {
            if (tasks.size() > 1 && cachedRows.put(key, tasks) == null && cachedRows.size() > MAX_CACHED_ROWS) {
                cachedRows.pollFirstEntry();
            }
        }
        return tasks;
    }
}
