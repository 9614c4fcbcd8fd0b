package io.lazuli.storage.workflow.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntityInfo;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A durable entity as of one moment.
 *
 * @param state empty if it has none, or if that was not asked for
 */
public record EntitySnapshot(EntityHead head, Optional<String> state) {

    /** Reads those of the ids that exist. Their rows are of one moment as long as they fit into one read. */
    static CompletionStage<List<EntitySnapshot>> readWithStates(HubReader rows, List<String> ids) {
        return rows.values(ids.stream().flatMap(id -> Stream.of(EntityKeys.head(id), EntityKeys.state(id))).toList())
                .thenApply(values -> IntStream.range(0, ids.size()).boxed().flatMap(i -> values.get(2 * i).stream()
                        .map(head -> new EntitySnapshot(HubRows.parse(EntityHead.parser(), head),
                                values.get(2 * i + 1).map(state -> new String(state, UTF_8))))).toList());
    }

    /** As the protocol has it. */
    public EntityInfo info() {
        EntityInfo.Builder info = EntityInfo.newBuilder().setId(head.getId())
                .setModified(Events.timestamp(head.getModifiedMillis()))
                .setWaitingOperations(Math.clamp(EntityQueue.waiting(head) + head.getLockRequests(), 0, Integer.MAX_VALUE));
        Events.copy(head.hasHolder(), Events.text(head.getHolder().getId()), info::setLockedBy);
        state.map(Events::text).ifPresent(info::setState);
        return info.build();
    }
}
