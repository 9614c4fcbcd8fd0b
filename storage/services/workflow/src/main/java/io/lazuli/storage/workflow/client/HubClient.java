package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.hub.Hub;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.hub.HubRequest;
import io.lazuli.storage.workflow.hub.WorkerProfile;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.Phase;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What clients and workers do with one hub, on any node. No method blocks or throws: stages fail with
 * {@link WorkflowException}. A change is durable when it is answered, and a read sees all that was answered before. A call waits
 * for up to 25 s while its hub moves. Any thread.
 */
public final class HubClient {

    private static final Duration AWAIT_TIMEOUT = Duration.ofMillis(Hub.MAX_WAIT_MILLIS).plusSeconds(5);

    /** @param complete false if its time was over before all were purged */
    public record Purged(int count, boolean complete) {}

    /** @param last whether the wait is over */
    private record Round(boolean last, Optional<Snapshot> found) {}

    private final HubAccess hub;

    HubClient(HubAccess hub) {
        this.hub = hub;
    }

    public HubName name() {
        return hub.name();
    }

    /** Fails unless the hub exists, or is made by this call. */
    public CompletionStage<Void> check() {
        return hub.atPlace(hub::confirmed);
    }

    /**
     * Starts a workflow, and returns its id. Fails with {@code EXISTS} if the id is taken.
     *
     * @param id empty for a new random one
     * @param replaceable a workflow of this id is replaced if it has one of these; empty to start only if there is none
     */
    public CompletionStage<String> start(String id, Started started, Collection<Status> replaceable) {
        String chosen = id.isEmpty() ? UUID.randomUUID().toString() : id;
        return change(chosen, command -> {
            Checks.started(started);
            return command.setStart(Start.newBuilder().setStarted(started).addAllReplaceable(replaceable));
        }).thenApply(changed -> chosen);
    }

    /** Starts a workflow again with its last input. Under its own id it must have finished. */
    public CompletionStage<String> restart(String id, boolean withNewId) {
        return get(id, true).thenCompose(found -> {
            Snapshot former = found.orElseThrow(() -> noWorkflow(id));
            if (!withNewId && !Phase.of(former.head()).isFinished()) {
                throw new WorkflowException(Reason.WRONG_STATUS,
                        "the workflow '" + id + "' is " + Phase.of(former.head()).word()
                        + "; terminate it, or restart it with a new id");
            }
            return start(withNewId ? "" : id, former.started().orElseThrow(() -> noWorkflow(id)).toBuilder().clearExecution()
                    .clearParent().clearStartAt().build(), Events.FINISHED);
        });
    }

    /**
     * Lets a failed workflow go on, with its failed children. It is Running when this completes. Fails with {@code WRONG_STATUS}
     * and the reason if it has not failed, or if it or such a child has compensated.
     *
     * @param reason for the history; may be empty
     */
    public CompletionStage<Void> rewind(String id, String reason) {
        return hub.hubs().retries.reached(FormatLevel.REWIND, "rewinds").thenCompose(reached -> get(id, false))
                .thenApply(found -> found.orElseThrow(() -> noWorkflow(id)).head())
                .thenCompose(head -> new RewindCheck(hub).of(head).thenCompose(
                        allowed -> change(id, command -> command.setExecution(head.getExecution()).setRewind(remark(reason)))))
                .thenAccept(changed -> { });
    }

    /** False if the workflow has finished. */
    public CompletionStage<Boolean> signal(String id, Signal signal) {
        return change(id, command -> {
            Checks.name("a signal", signal.getName());
            Checks.payload("a signal", signal.getInput());
            return command.setSignal(signal);
        });
    }

    /** False if the workflow has finished. Children end a moment later. */
    public CompletionStage<Boolean> terminate(TerminateRequest request) {
        return change(request.getId(), command -> {
            Checks.payload("an output", request.getOutput());
            TerminateRequest.Builder known = TerminateRequest.newBuilder().setRecursive(request.getRecursive());
            Events.copy(request.hasOutput(), Events.text(request.getOutput().getValue()), known::setOutput);
            return command.setTerminate(known);
        });
    }

    /** False if it is suspended or has finished. Its activities that are scheduled still run. */
    public CompletionStage<Boolean> suspend(String id, String reason) {
        return change(id, command -> command.setSuspend(remark(reason)));
    }

    /** False unless it was suspended or held. */
    public CompletionStage<Boolean> resume(String id, String reason) {
        return change(id, command -> command.setResume(remark(reason)));
    }

    public CompletionStage<Optional<Snapshot>> get(String id, boolean withPayloads) {
        return hub.read(rows -> Snapshot.read(rows, Checks.id(id), withPayloads), Optional::isEmpty);
    }

    /**
     * Waits until the workflow has started or finished, or does not exist.
     *
     * @param wanted is asked about every ten seconds. If it says no, the result is the workflow as it is then
     */
    public CompletionStage<Optional<Snapshot>> await(String id, boolean untilFinished, boolean withPayloads,
            BooleanSupplier wanted) {
        CompletableFuture<Optional<Snapshot>> over = new CompletableFuture<>();
        // A wait outlasts its caller by some seconds. It must not bring back the hub of a deployment that was removed meanwhile.
        HubClient waiting = hub.hubs().creatingClient(name(), () -> hub.creates().getAsBoolean() && wanted.getAsBoolean());
        waiting.awaitAgain(() -> waiting.awaitOnce(id, untilFinished, withPayloads), wanted, over);
        return over.thenCompose(
                found -> found.isPresent() ? CompletableFuture.completedStage(found) : waiting.get(id, withPayloads));
    }

    /** Of the present execution. */
    public CompletionStage<Optional<History>> history(String id) {
        return hub.read(rows -> rows.head(Checks.id(id)).thenCompose(head -> head.isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : hub.hubs().histories.read(rows, head.get()).thenApply(read -> Optional.of(
                        read.orElseThrow(() -> new Retries.Passing("the workflow changes too fast to be read"))))),
                        Optional::isEmpty);
    }

    /**
     * @param max 1 to {@link Listing#MAX_PAGE}
     * @param cursor empty for the first page
     */
    public CompletionStage<Listing.Page<Snapshot>> list(
            Selection selection, boolean newestFirst, int max, String cursor, boolean withPayloads) {
        return hub.heads(selection, newestFirst, max, cursor)
                .thenCompose(page -> hub.atPlace(place -> Listing.snapshots(hub.hubs().rows(place), page, withPayloads)));
    }

    /** Its durable entities. */
    public HubEntities entities() {
        return new HubEntities(hub);
    }

    /** Counts a selection, and acts on what was counted. */
    public Bulk bulk() {
        return new Bulk(hub);
    }

    /** The ids of finished workflows. The order and the selection's times are those of their ends. */
    public CompletionStage<Listing.Page<String>> listFinished(Selection selection, int max, String cursor) {
        return hub.read(rows -> Listing.finished(rows, selection, max, cursor), page -> page.values().isEmpty());
    }

    /** Returns how many were deleted. Fails with {@code WRONG_STATUS} if the workflow is open. */
    public CompletionStage<Integer> purge(String id, boolean recursive) {
        Purging purging = new Purging(hub, recursive);
        return Retries.guarded(() -> purging.one(Checks.id(id))).thenApply(done -> purging.purged());
    }

    /** Deletes those of them that have finished. */
    public CompletionStage<Integer> purge(List<String> ids, boolean recursive) {
        return purge(ids, recursive, head -> true);
    }

    /** Deletes those of them that have finished, and are still wanted then. */
    public CompletionStage<Integer> purge(List<String> ids, boolean recursive, Predicate<Head> wanted) {
        Purging purging = new Purging(hub, recursive);
        return Retries.guarded(() -> purging.finishedOf(ids.stream().map(Checks::id).toList(), wanted))
                .thenApply(done -> purging.purged());
    }

    /**
     * Deletes those of the selection that have finished.
     *
     * @param goesOn is asked after each page
     */
    public CompletionStage<Purged> purge(Selection selection, boolean recursive, BooleanSupplier goesOn) {
        Purging purging = new Purging(hub, recursive);
        return purging.selected(selection.onlyFinished(), "", goesOn)
                .thenApply(complete -> new Purged(purging.purged(), complete));
    }

    /** Deletes all that have ended by then, unless the hub is paused. It is for retention, so it is not billed. */
    public CompletionStage<Integer> purgeEndedBy(long millis) {
        Purging purging = new Purging(hub, false);
        return purging.endedBy(millis, "").thenApply(done -> purging.purged());
    }

    /** The counts, from the rows. */
    public CompletionStage<Header> header() {
        return hub.read(HubReader::header, Optional::isEmpty).thenApply(header -> header.orElse(Header.getDefaultInstance()));
    }

    /** It wakes the hub, and may be a moment old. */
    public CompletionStage<HubReply.Overview> overview() {
        return hub.atPlace(place -> hub.ask(place, HubReply.Overview.class, HubRequest.Describe::new));
    }

    /** It wakes the hub, and may be a moment old. */
    public CompletionStage<HubReply.OpenWork> openWork(String id) {
        return hub.atPlace(place ->
                hub.ask(place, HubReply.OpenWork.class, (entity, replyTo) -> new HubRequest.Inspect(entity, id, replyTo)));
    }

    /** It wakes the hub, and may be a moment old. It needs format level 21. */
    public CompletionStage<List<HubReply.WorkerView>> workers() {
        return hub.hubs().retries.reached(FormatLevel.REWIND, "lists of workers").thenCompose(reached -> hub.atPlace(
                place -> hub.ask(place, HubReply.Workers.class, HubRequest.ListWorkers::new)))
                .thenApply(HubReply.Workers::workers);
    }

    /**
     * Changes the settings for the workers of SDKs, which {@link #header} tells. A negative value keeps the present one, and 0
     * means the default. The caller has checked the values. It needs format level 21.
     */
    public CompletionStage<Void> configure(long stepTimeoutMillis, int maxItemMib) {
        return hub.hubs().retries.reached(FormatLevel.REWIND, "settings of hubs").thenCompose(reached -> hub.atPlace(
                place -> hub.ask(place, HubReply.Done.class,
                        (entity, replyTo) -> new HubRequest.Configure(entity, stepTimeoutMillis, maxItemMib, replyTo))))
                .thenAccept(done -> { });
    }

    /** Lets a restored hub hand out work and fire timers. False if it was not paused. */
    public CompletionStage<Boolean> resumeHub() {
        return hub.atPlace(place -> hub.ask(place, HubReply.Done.class, HubRequest.Resume::new))
                .thenApply(HubReply.Done::changed);
    }

    /** Takes the answers of workers, whichever node has handed out their items. */
    public Completions completions() {
        return new Completions(hub);
    }

    /** Begins to hand out work. The caller closes the session when the worker is gone. */
    public WorkerSession serve(WorkerProfile profile, WorkerSession.Sink sink) {
        return WorkerSession.start(hub, profile, sink);
    }

    /** Each round is a stage of its own, so that a wait of months builds no chain. */
    private void awaitAgain(
            Supplier<CompletionStage<Round>> round, BooleanSupplier wanted, CompletableFuture<Optional<Snapshot>> over) {
        long startNanos = hub.hubs().needs.clock().nanos();
        Retries.guarded(round).whenComplete((done, failure) -> {
            boolean moving = Failures.cause(failure) instanceof WorkflowException known && known.isTransient()
                    && hub.hubs().needs.clock().nanos() - startNanos >= Retries.PATIENCE.toNanos();
            if (failure != null && !moving) {
                over.completeExceptionally(failure);
            } else if (done != null && done.last()) {
                over.complete(done.found());
            } else if (wanted.getAsBoolean()) {
                awaitAgain(round, wanted, over);
            } else {
                over.complete(Optional.empty());
            }
        });
    }

    /** The hub has confirmed its answer, so the read behind it needs no barrier. */
    private CompletionStage<Round> awaitOnce(String id, boolean untilFinished, boolean withPayloads) {
        return hub.atPlace(place -> hub.ask(place, HubReply.class, AWAIT_TIMEOUT,
                        (entity, replyTo) -> new HubRequest.Await(entity, Checks.id(id), untilFinished, replyTo))
                .thenCompose(reply -> reply instanceof HubReply.Over(long readIndex)
                        ? Snapshot.read(hub.hubs().rows(place).at(ReadPoint.at(readIndex)), id, withPayloads)
                                .thenApply(found -> new Round(true, found))
                        : CompletableFuture.completedStage(new Round(false, Optional.empty()))));
    }

    private CompletionStage<Boolean> change(String id, UnaryOperator<Command.Builder> fill) {
        return Retries.guarded(() -> hub.change(fill.apply(Command.newBuilder().setId(Checks.id(id)))));
    }

    static Remark.Builder remark(String reason) {
        Checks.payload("a reason", Events.text(reason));
        return Remark.newBuilder().setText(Events.text(reason));
    }

    private static WorkflowException noWorkflow(String id) {
        return new WorkflowException(Reason.NO_WORKFLOW, "there is no workflow '" + id + "'");
    }
}
