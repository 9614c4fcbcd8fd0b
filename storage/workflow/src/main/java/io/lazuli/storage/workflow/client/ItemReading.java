package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Makes the work item that a delivery names from the rows. */
final class ItemReading {

    private ItemReading() {}

    /** Empty if the work is not open any more. */
    static CompletionStage<Optional<WorkItem>> read(HubReader rows, HistoryReads histories, Delivery delivery) {
        WorkItem.Builder item = WorkItem.newBuilder().setToken(delivery.getToken());
        if (delivery.hasEpisode()) {
            return histories.read(rows, delivery.getEpisode().getHead()).thenApply(read -> read.map(history -> item.setEpisode(
                    EpisodeRequest.newBuilder().setId(history.head().getId())
                            .setExecutionId(Events.text(history.head().getExecutionId())).addAllPast(history.pastForWorkers())
                            .addFresh(Events.episodeStarted(delivery.getEpisode().getStartedMillis()))
                            .addAllFresh(history.inbox())).build()));
        }
        WorkToken token = WorkToken.parse(delivery.getToken()).orElseThrow();
        String id = token.id();
        // The head comes last. If it still has the execution, the row before it was of that.
        return rows.values(List.of(HubRows.task(id, token.taskId()), HubRows.episode(id, delivery.getTask().getEpisodeRow()),
                HubRows.head(id))).thenApply(values -> values.stream().anyMatch(Optional::isEmpty) ? Optional.empty()
                        : Optional.of(HubRows.parse(Head.parser(), values.get(2).get()))
                                .filter(head -> head.getExecution() == token.execution())
                                .map(head -> item.setTask(Events.taskRequest(id, head.getExecutionId(),
                                        scheduled(values.get(1).get(), token.taskId()))).build()));
    }

    private static Event scheduled(byte[] row, int taskId) {
        return HubRows.parse(EpisodeRow.parser(), row).getEventsList().stream()
                .filter(event -> event.getId() == taskId && event.hasTaskScheduled()).findAny()
                .orElseThrow(() -> new IllegalStateException("a history lacks its activity " + taskId));
    }
}
