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

/** Reaches the {@link RestoreDesk} of each storage node. The methods block. */
record Desks(ActorSystem<?> system) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Of those that answer. */
    List<RestoreDesk.Seen> look(String key) {
        return Blocking.await(Asking.<RestoreDesk.Request, RestoreDesk.Seen>askAll(
                RestoreDesk.KEY, replyTo -> new RestoreDesk.Look(key, Optional.empty(), replyTo), TIMEOUT, system))
                .stream().flatMap(Optional::stream).toList();
    }

    /** Begins the task on that one of the nodes which has the most room. */
    RestoreDesk.State begin(String key, RestoreDesk.Task task, List<RestoreDesk.Seen> seen, List<String> nodes) {
        return seen.stream().filter(desk -> desk.takesMore() && nodes.contains(desk.node()))
                .max(Comparator.comparingLong(RestoreDesk.Seen::spareBytes))
                .flatMap(best -> Blocking.await(Asking.<RestoreDesk.Request, RestoreDesk.Seen>ask(
                        best.desk(), replyTo -> new RestoreDesk.Look(key, Optional.of(task), replyTo), TIMEOUT, system)
                        .handle((answer, silence) -> Optional.ofNullable(answer).flatMap(RestoreDesk.Seen::state))))
                .orElseThrow(() -> new DatabaseException(Reason.BUSY, "no storage node with its PostgreSQL takes a restore now"));
    }

    /** Returns the time of the node that archives the database. It is empty while none does. */
    OptionalLong hurry(String id) {
        return Blocking.await(Asking.<RestoreDesk.Request, RestoreDesk.Hurried>askAll(
                RestoreDesk.KEY, replyTo -> new RestoreDesk.Hurry(id, replyTo), TIMEOUT, system))
                .stream().flatMap(Optional::stream).mapToLong(RestoreDesk.Hurried::nowMillis).filter(millis -> millis != 0).max();
    }
}
