package io.lazuli.storage.workflow.client;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.hub.HubRequest;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.HubReader;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds one hub by its name, and asks its actor or reads its rows.
 *
 * @param creates whether a missing hub is made
 */
record HubAccess(Hubs hubs, HubName name, BooleanSupplier creates) {

    private static final Logger LOG = LoggerFactory.getLogger(HubAccess.class);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    /** The work is repeated if the hub has another place by now, or cannot be reached for a moment. */
    <T> CompletionStage<T> atPlace(Function<HubLocation, CompletionStage<T>> work) {
        return hubs.retries.patiently(() -> hubs.locate(name, creates).thenCompose(work));
    }

    /** @param isNothing whether a result is what the rows of a deleted hub would give */
    <T> CompletionStage<T> read(Function<HubReader, CompletionStage<T>> read, Predicate<T> isNothing) {
        return atPlace(location -> read.apply(hubs.rows(location)).thenCompose(result -> !isNothing.test(result)
                ? CompletableFuture.completedStage(result) : confirmed(location).thenApply(same -> result)));
    }

    /** A search that has to scan wakes the hub, which then builds its index of terms. */
    CompletionStage<Listing.Page<Head>> heads(Selection selection, boolean newestFirst, int max, String cursor) {
        AtomicBoolean scanned = new AtomicBoolean();
        return read(rows -> Listing.heads(rows, selection, newestFirst, max, cursor, () -> scanned.set(true)),
                page -> page.values().isEmpty()).thenApply(page -> {
                    if (scanned.get() && hubs.hasRewindLevel()) {
                        atPlace(location -> ask(location, HubReply.Overview.class, HubRequest.Describe::new))
                                .exceptionally(failure -> {
                            LOG.debug("the hub {} was not woken to build its index: {}", name, failure.toString());
                            return null;
                        });
                    }
                    return page;
                });
    }

    /** Fails so that {@link #atPlace} looks again, unless the directory names this place. */
    CompletionStage<Void> confirmed(HubLocation location) {
        return hubs.directory().names(location).thenAccept(named -> {
            if (!named) {
                throw gone(location);
            }
        });
    }

    /** Whether it has changed something. It is done once, however often it has to be sent. */
    CompletionStage<Boolean> change(Command.Builder command) {
        return change(hubs.needs.caller().newCall(), command);
    }

    /** @param call the hub gives a repeated one its first answer, for about half a minute */
    CompletionStage<Boolean> change(long call, Command.Builder command) {
        byte[] bytes = command.build().toByteArray();
        return atPlace(location -> change(location, call, bytes));
    }

    CompletionStage<Boolean> change(HubLocation location, long call, byte[] command) {
        return ask(location, HubReply.Done.class, (entity, replyTo) -> new HubRequest.Change(entity, call, command, replyTo))
                .thenApply(HubReply.Done::changed);
    }

    <R extends HubReply> CompletionStage<R> ask(
            HubLocation location, Class<R> expected, BiFunction<String, ActorRef<HubReply>, HubRequest> request) {
        return ask(location, expected, ATTEMPT_TIMEOUT, request);
    }

    <R extends HubReply> CompletionStage<R> ask(
            HubLocation location, Class<R> expected, Duration timeout,
            BiFunction<String, ActorRef<HubReply>, HubRequest> request) {
        ActorRef<HubRequest> region = hubs.needs.region().ref()
                .orElseThrow(() -> new Retries.Passing("this node starts or stops"));
        String entity = location.partition().toString();
        return hubs.needs.caller().<HubRequest, HubReply>ask(region, replyTo -> request.apply(entity, replyTo), timeout)
                .thenApply(reply -> switch (reply) {
                    case HubReply.Rejected rejected -> throw new WorkflowException(rejected.reason(), rejected.message());
                    case HubReply.Gone gone -> throw gone(location);
                    case HubReply.Refused refused when refused.error() != StorageErrorCode.SERVER_BUSY ->
                            throw new CompletionException(new TimeoutException());
                    case HubReply.Refused refused when refused.askAgain() -> throw new Retries.Passing("the hub is moving");
                    case HubReply.Refused refused -> throw new WorkflowException(Reason.BUSY, "the hub has too much to do");
                    default -> expected.cast(reply);
                });
    }

    private RuntimeException gone(HubLocation location) {
        hubs.forget(location);
        return new Retries.Passing("the hub was deleted or replaced");
    }
}
