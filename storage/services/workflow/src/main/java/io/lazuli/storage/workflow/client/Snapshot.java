package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.State;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A workflow at one moment. Without payloads only its head is known, and the failure of one that has failed.
 *
 * @param started its first event, with its input
 * @param ended empty while it is open
 */
public record Snapshot(Head head, Optional<Started> started, Optional<Ended> ended, Optional<String> customStatus) {

    /** Empty if there is no such workflow. */
    static CompletionStage<Optional<Snapshot>> read(HubReader rows, String id, boolean withPayloads) {
        return rows.head(id).thenCompose(head -> head.isEmpty() ? CompletableFuture.completedStage(Optional.empty())
                : of(rows, head.get(), withPayloads).thenApply(snapshot -> Optional.of(snapshot.orElseThrow(
                        () -> new Retries.Passing("the workflow changes too fast to be read")))));
    }

    /** As of that head or later. */
    static CompletionStage<Optional<Snapshot>> read(HubReader rows, Head known, boolean withPayloads) {
        return of(rows, known, withPayloads).thenCompose(
                found -> found.isPresent() ? CompletableFuture.completedStage(found) : read(rows, known.getId(), withPayloads));
    }

    /** Empty if the execution of that head is gone. The head is read again with the payloads, so that they fit together. */
    private static CompletionStage<Optional<Snapshot>> of(HubReader rows, Head known, boolean withPayloads) {
        if (!withPayloads && known.getStatus() != Status.FAILED) {
            return CompletableFuture.completedStage(
                    Optional.of(new Snapshot(known, Optional.empty(), Optional.empty(), Optional.empty())));
        }
        String id = known.getId();
        List<byte[]> keys =
                List.of(HubRows.head(id), HubRows.ending(id), HubRows.event(id, known.getFirstEvent()), HubRows.customStatus(id));
        return rows.values(withPayloads ? keys : keys.subList(0, 2)).thenApply(values -> values.get(0)
                .map(value -> HubRows.parse(Head.parser(), value)).filter(head -> head.getExecution() == known.getExecution())
                .filter(head -> values.get(1).isPresent() == head.getEndBytes() > 0).map(head -> {
                    Optional<Ended> ended = values.get(1).map(value -> HubRows.parse(Event.parser(), value).getEnded());
                    return !withPayloads
                            ? new Snapshot(head, Optional.empty(), ended.map(Snapshot::withoutResult), Optional.empty())
                            : new Snapshot(head, values.get(2).map(value -> HubRows.parse(Event.parser(), value).getStarted()),
                            ended,
                                    values.get(3).map(value -> new String(value, StandardCharsets.UTF_8)));
                }));
    }

    private static Ended withoutResult(Ended ended) {
        return ended.toBuilder().clearResult().build();
    }

    /** In the protocol's form. */
    public State state() {
        State.Builder state = State.newBuilder().setId(head.getId()).setName(head.getName()).setStatus(head.getStatus())
                .setExecutionId(Events.text(head.getExecutionId())).putAllTags(head.getTagsMap())
                .setCreated(Events.timestamp(head.getCreatedMillis())).setUpdated(Events.timestamp(head.getUpdatedMillis()));
        Events.copy(head.hasVersion(), head.getVersion(), state::setVersion);
        Events.copy(head.hasParent(), Events.text(head.getParent().getId()), state::setParentId);
        Events.copy(head.getStartMillis() != 0, Events.timestamp(head.getStartMillis()), state::setStartAt);
        Events.copy(head.getCompletedMillis() != 0, Events.timestamp(head.getCompletedMillis()), state::setCompleted);
        started.filter(Started::hasInput).map(Started::getInput).ifPresent(state::setInput);
        ended.filter(Ended::hasResult).map(Ended::getResult).ifPresent(state::setOutput);
        ended.filter(Ended::hasFailure).map(Ended::getFailure).ifPresent(state::setFailure);
        customStatus.map(Events::text).ifPresent(state::setCustomStatus);
        return state.build();
    }
}
