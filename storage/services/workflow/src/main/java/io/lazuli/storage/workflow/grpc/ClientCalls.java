package io.lazuli.storage.workflow.grpc;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Timestamp;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.Listing;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.proto.CreateHubRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.HistoryChunk;
import io.lazuli.storage.workflow.proto.HistoryRequest;
import io.lazuli.storage.workflow.proto.IdReply;
import io.lazuli.storage.workflow.proto.IdsReply;
import io.lazuli.storage.workflow.proto.IdsRequest;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.PauseRequest;
import io.lazuli.storage.workflow.proto.PurgeFilter;
import io.lazuli.storage.workflow.proto.PurgeReply;
import io.lazuli.storage.workflow.proto.PurgeRequest;
import io.lazuli.storage.workflow.proto.Query;
import io.lazuli.storage.workflow.proto.QueryReply;
import io.lazuli.storage.workflow.proto.QueryRequest;
import io.lazuli.storage.workflow.proto.RestartRequest;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.SignalRequest;
import io.lazuli.storage.workflow.proto.StartRequest;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.StateReply;
import io.lazuli.storage.workflow.proto.StateRequest;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.Phase;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls of clients, in the words of a {@link HubClient}. */
final class ClientCalls {

    private static final int USUAL_PAGE = 100;
    private static final int MAX_BATCH = 500;
    /** The JavaScript SDK never cancels a wait. So each ends after an hour. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);
    /** One more event joins a chunk of a history while it has fewer. */
    private static final int CHUNK_BYTES = 1 << 20;
    /** The actions of the Go SDK's policy of reuse. */
    private static final int REUSE_ERROR = 0;
    private static final int REUSE_IGNORE = 1;
    private static final int REUSE_TERMINATE = 2;
    private static final int MAX_IGNORING_STARTS = 3;

    private final Hubs hubs;
    private final Clock clock;
    private final CallMemory memory;

    ClientCalls(Hubs hubs, Clock clock, CallMemory memory) {
        this.memory = memory;
        this.hubs = hubs;
        this.clock = clock;
    }

    /** Without a policy, a workflow that has finished is replaced. */
    CompletionStage<IdReply> start(Call<IdReply> call, StartRequest request) {
        Started.Builder started = Started.newBuilder().setName(request.getName()).putAllTags(request.getTagsMap());
        Events.copy(request.hasVersion(), request.getVersion(), started::setVersion);
        Events.copy(request.hasInput(), request.getInput(), started::setInput);
        Events.copy(request.hasTrace(), request.getTrace(), started::setTrace);
        Events.copy(Events.millis(request.getStartAt()) > 0, request.getStartAt(), started::setStartAt);
        Events.copy(request.hasExecutionId(), request.getExecutionId(), id -> started.getExecutionBuilder().setExecutionId(id));
        List<Status> statuses = request.getReuse().getReplaceableList().stream()
                .filter(status -> status != Status.UNRECOGNIZED).distinct().toList();
        int action = request.getReuse().getAction();
        // An action of 0 is not sent. Only the user agent tells Go's "error" from the newer policy, which replaces.
        boolean replaces = action == REUSE_TERMINATE || (action == REUSE_ERROR && !call.header("user-agent").contains("grpc-go"));
        return (action == REUSE_IGNORE ? startUnless(call.hub, request.getId(), started.build(), statuses, MAX_IGNORING_STARTS)
                : call.hub.start(request.getId(), started.build(), !request.hasReuse() ? Events.FINISHED
                        : replaces ? statuses : List.of())).thenApply(ClientCalls::idReply);
    }

    /** Leaves a workflow with one of the statuses as it is. One with another status makes the start fail. */
    private static CompletionStage<String> startUnless(
            HubClient hub, String id, Started started, List<Status> statuses, int attempts) {
        return hub.start(id, started, List.of()).exceptionallyCompose(failure -> {
            if (!(Failures.cause(failure) instanceof WorkflowException known && known.reason() == Reason.EXISTS)) {
                return CompletableFuture.failedStage(failure);
            }
            return hub.get(id, false).thenCompose(found -> found.isEmpty() && attempts > 1
                    ? startUnless(hub, id, started, statuses, attempts - 1)
                    : found.filter(existing -> statuses.contains(existing.head().getStatus())).isPresent()
                            ? CompletableFuture.completedStage(id) : CompletableFuture.failedStage(known));
        });
    }

    CompletionStage<Nothing> rewind(Call<Nothing> call, PauseRequest request) {
        return nothing(call.hub.rewind(request.getId(), request.getReason().getValue()));
    }

    CompletionStage<IdReply> restart(Call<IdReply> call, RestartRequest request) {
        return call.hub.restart(request.getId(), request.getWithNewId()).thenApply(ClientCalls::idReply);
    }

    CompletionStage<StateReply> get(Call<StateReply> call, StateRequest request) {
        return call.hub.get(request.getId(), request.getWithPayloads()).thenApply(ClientCalls::stateReply);
    }

    CompletionStage<StateReply> await(Call<StateReply> call, StateRequest request, boolean untilFinished) {
        long startNanos = clock.nanos();
        BooleanSupplier inTime = () -> clock.nanos() - startNanos < MAX_WAIT.toNanos();
        return call.hub.await(request.getId(), untilFinished, request.getWithPayloads(),
                () -> call.isOpen() && inTime.getAsBoolean())
                .thenCompose(found -> {
                    boolean over = found.map(Snapshot::head).map(
                            head -> Phase.of(head).isFinished() || !untilFinished && head.getStatus() != Status.PENDING)
                            .orElse(true);
                    if (over || !call.isOpen()) {
                        return CompletableFuture.completedStage(stateReply(found));
                    }
                    if (!inTime.getAsBoolean()) {
                        throw new CallException(GrpcStatus.DEADLINE_EXCEEDED, "one wait takes at most an hour; wait again");
                    }
                    // Another workflow has taken the id since the wait has ended.
                    return await(call, request, untilFinished);
                });
    }

    CompletionStage<Nothing> signal(Call<Nothing> call, SignalRequest request) {
        Signal.Builder signal = Signal.newBuilder().setName(request.getName());
        Events.copy(request.hasInput(), Events.text(request.getInput().getValue()), signal::setInput);
        return nothing(call.hub.signal(request.getId(), signal.build()));
    }

    CompletionStage<Nothing> terminate(Call<Nothing> call, TerminateRequest request) {
        return nothing(call.hub.terminate(request));
    }

    CompletionStage<Nothing> suspend(Call<Nothing> call, PauseRequest request) {
        return nothing(call.hub.suspend(request.getId(), request.getReason().getValue()));
    }

    CompletionStage<Nothing> resume(Call<Nothing> call, PauseRequest request) {
        return nothing(call.hub.resume(request.getId(), request.getReason().getValue()));
    }

    CompletionStage<QueryReply> query(Call<QueryReply> call, QueryRequest request) {
        Query query = request.getQuery();
        Selection selection =
                selection(query.getStatusesList(), query.getCreatedFrom(), query.getCreatedTo(), query.getIdPrefix().getValue());
        return call.hub.list(selection, false, pageSize(query.getMaxResults()), query.getCursor().getValue(),
                query.getWithPayloads())
                .thenApply(page -> {
                    QueryReply.Builder reply = QueryReply.newBuilder();
                    // The phase of held workflows stands for two statuses.
                    page.values().stream().map(Snapshot::state)
                            .filter(state -> query.getStatusesCount() == 0 || query.getStatusesList().contains(state.getStatus()))
                            .forEach(reply::addStates);
                    Events.copy(!page.cursor().isEmpty(), Events.text(page.cursor()), reply::setCursor);
                    return reply.build();
                });
    }

    CompletionStage<IdsReply> listIds(Call<IdsReply> call, IdsRequest request) {
        Selection selection = selection(request.getStatusesList(), request.getCompletedFrom(), request.getCompletedTo(), "");
        return call.hub.listFinished(selection, pageSize(request.getMaxResults()), request.getCursor().getValue())
                .thenApply(page -> {
            IdsReply.Builder reply = IdsReply.newBuilder().addAllIds(page.values());
            Events.copy(!page.cursor().isEmpty(), Events.text(page.cursor()), reply::setCursor);
            return reply.build();
        });
    }

    CompletionStage<PurgeReply> purge(Call<PurgeReply> call, PurgeRequest request) {
        CompletionStage<HubClient.Purged> purged = switch (request.getWhichCase()) {
            case ID -> call.hub.purge(request.getId(), request.getRecursive())
                    .thenApply(count -> new HubClient.Purged(count, true));
            case BATCH -> purgeBatch(call, request.getBatch().getIdsList(), request.getRecursive());
            case FILTER -> purgeByFilter(call, request.getFilter(), request.getRecursive());
            case WHICH_NOT_SET -> throw new CallException(GrpcStatus.INVALID_ARGUMENT, "a purge needs an id, ids or a filter");
        };
        return purged.thenApply(
                done -> PurgeReply.newBuilder().setPurged(done.count()).setComplete(BoolValue.of(done.complete())).build());
    }

    void history(Call<HistoryChunk> call, HistoryRequest request) {
        String execution = request.getExecutionId().getValue();
        call.hub.history(request.getId()).whenComplete((read, failure) -> call.context.runOnContext(now -> {
            if (failure != null) {
                call.fail(CallException.of(failure));
                return;
            }
            if (!memory.take(call, read.map(history -> history.head().getHistoryBytes()).orElse(0L))) {
                return;
            }
            read.filter(history -> execution.isEmpty() || execution.equals(history.head().getExecutionId())).ifPresentOrElse(
                    history -> stream(call, (request.getForWorker() ? history.past().stream().filter(Events::isForSdks)
                            : forClients(history.past())).iterator()),
                    () -> call.fail(
                    new CallException(GrpcStatus.NOT_FOUND, "there is no such execution of '" + request.getId() + "'")));
        }));
    }

    CompletionStage<Nothing> createHub(Call<Nothing> call, CreateHubRequest request) {
        HubName hub = call.hub.name();
        return nothing((request.getRecreate() ? hubs.delete(hub) : CompletableFuture.completedStage(false))
                .thenCompose(deleted -> hubs.create(hub, 0)));
    }

    CompletionStage<Nothing> deleteHub(Call<Nothing> call, Nothing request) {
        return nothing(hubs.delete(call.hub.name()));
    }

    private static CompletionStage<HubClient.Purged> purgeBatch(Call<PurgeReply> call, List<String> ids, boolean recursive) {
        if (ids.size() > MAX_BATCH) {
            throw new CallException(GrpcStatus.RESOURCE_EXHAUSTED,
                    "one purge names at most " + MAX_BATCH + " ids, not " + ids.size());
        }
        return call.hub.purge(ids, recursive).thenApply(count -> new HubClient.Purged(count, true));
    }

    private CompletionStage<HubClient.Purged> purgeByFilter(Call<PurgeReply> call, PurgeFilter filter, boolean recursive) {
        long startNanos = clock.nanos();
        long timeoutNanos = TimeUnit.SECONDS.toNanos(Math.clamp(filter.getTimeout().getSeconds(), 0, Integer.MAX_VALUE))
                + filter.getTimeout().getNanos();
        return call.hub.purge(selection(filter.getStatusesList(), filter.getCreatedFrom(), filter.getCreatedTo(), ""), recursive,
                () -> call.isOpen() && (timeoutNanos <= 0 || clock.nanos() - startNanos < timeoutNanos));
    }

    /** The start gets the id 0, as it has in the histories that Azure's scheduler exports. */
    private static Stream<Event> forClients(List<Event> history) {
        return history.stream().filter(event -> !event.hasLimitExceeded())
                .map(event -> event.hasStarted() ? event.toBuilder().setId(0).build() : event);
    }

    /** The next chunk is made when the one before has left. */
    private static void stream(Call<HistoryChunk> call, Iterator<Event> events) {
        if (!events.hasNext()) {
            call.end();
            return;
        }
        HistoryChunk.Builder chunk = HistoryChunk.newBuilder();
        long bytes = 0;
        while (events.hasNext() && bytes < CHUNK_BYTES) {
            Event event = events.next();
            chunk.addEvents(event);
            bytes += Events.bytesOf(event);
        }
        call.write(chunk.build()).thenAccept(sent -> call.context.runOnContext(now -> {
            if (sent) {
                stream(call, events);
            } else {
                call.lost();
            }
        }));
    }

    /** A time that is not set reads as 1970. Times count in whole milliseconds, as workflows have them. */
    private static Selection selection(List<Status> statuses, Timestamp from, Timestamp to, String idPrefix) {
        Set<Phase> phases = statuses.isEmpty() ? Selection.ALL.phases() : statuses.stream().map(Phase::of)
                .flatMap(phase -> phase == Phase.PENDING || phase == Phase.RUNNING ? Stream.of(phase, Phase.HELD)
                : Stream.of(phase))
                .collect(Collectors.toSet());
        return new Selection(phases, Events.floorMillis(from),
                Events.millis(to) == 0 ? Selection.END_OF_TIME : Events.floorMillis(to), idPrefix);
    }

    static int pageSize(int wanted) {
        return wanted <= 0 ? USUAL_PAGE : Math.min(wanted, Listing.MAX_PAGE);
    }

    private static IdReply idReply(String id) {
        return IdReply.newBuilder().setId(id).build();
    }

    private static StateReply stateReply(Optional<Snapshot> found) {
        return found.map(snapshot -> StateReply.newBuilder().setExists(true).setState(snapshot.state()).build())
                .orElse(StateReply.getDefaultInstance());
    }

    private static CompletionStage<Nothing> nothing(CompletionStage<?> done) {
        return done.thenApply(result -> Events.NOTHING);
    }
}
