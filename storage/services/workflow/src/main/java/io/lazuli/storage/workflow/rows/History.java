package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import java.util.List;
import java.util.Optional;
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
        return HistoryRows.read(rows, head).thenApply(read -> read.map(HistoryRows::joined));
    }

    /** What a worker replays. */
    public List<Event> pastForWorkers() {
        return past.stream().filter(Events::isForWorkers).toList();
    }
}
