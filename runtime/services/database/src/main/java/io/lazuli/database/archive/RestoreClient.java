package io.lazuli.database.archive;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorSystem;

/** The client of each storage node's {@link RestoreEndpoint}. The methods block. */
record RestoreClient(ActorSystem<?> system) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Polls all storage nodes, and returns the replies that arrive within the timeout. */
    List<RestoreEndpoint.PollReply> poll(String key) {
        return Blocking.await(Asking.<RestoreEndpoint.Request, RestoreEndpoint.PollReply>askAll(
                RestoreEndpoint.KEY, replyTo -> new RestoreEndpoint.Poll(key, Optional.empty(), replyTo), TIMEOUT, system))
                .stream().flatMap(Optional::stream).toList();
    }

    /** Starts the task on the eligible node with the most free space. */
    RestoreEndpoint.State begin(String key, RestoreEndpoint.Task task, List<RestoreEndpoint.PollReply> seen, List<String> nodes) {
        return seen.stream().filter(reply -> reply.takesMore() && nodes.contains(reply.node()))
                .max(Comparator.comparingLong(RestoreEndpoint.PollReply::spareBytes))
                .flatMap(best -> Blocking.await(Asking.<RestoreEndpoint.Request, RestoreEndpoint.PollReply>ask(
                        best.desk(), replyTo -> new RestoreEndpoint.Poll(key, Optional.of(task), replyTo), TIMEOUT, system)
                        .handle((answer, silence) -> Optional.ofNullable(answer).flatMap(RestoreEndpoint.PollReply::state))))
                .orElseThrow(() -> new DatabaseException(Reason.BUSY, "no storage node with its PostgreSQL takes a restore now"));
    }

    /** Requests a flush, and returns the time of the node that archives the database. It is empty while no node does. */
    OptionalLong requestFlush(String id) {
        return Blocking.await(Asking.<RestoreEndpoint.Request, RestoreEndpoint.FlushAccepted>askAll(
                RestoreEndpoint.KEY, replyTo -> new RestoreEndpoint.Flush(id, replyTo), TIMEOUT, system))
                .stream().flatMap(Optional::stream).mapToLong(RestoreEndpoint.FlushAccepted::nowMillis)
                .filter(millis -> millis != 0).max();
    }
}
