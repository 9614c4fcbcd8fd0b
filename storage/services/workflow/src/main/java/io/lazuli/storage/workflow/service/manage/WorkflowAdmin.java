package io.lazuli.storage.workflow.service.manage;

import com.google.protobuf.StringValue;
import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowApi.HistoryPage;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.service.Hooks;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Listing;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What people do with workflows, in the words of a {@link HubClient}. */
public record WorkflowAdmin(Backing backing, Hooks.RoleKinds roleKinds) implements WorkflowOperations {

    private static final String ROLE_KIND = "workflow";
    private static final List<Phase> FINISHED = Stream.of(Phase.values()).filter(Phase::isFinished).toList();

    @Override
    public CompletionStage<WorkflowApi.WorkflowPage> list(WorkflowApi.ListWorkflows request) {
        HubClient hub = backing.client(request.account(), request.hub());
        Selection selection = Words.selection(
                request.filter(), Words.phases("a status", request.filter().statuses(), List.of(Phase.values())));
        return hub.list(selection, true, request.maxResults(), request.marker(), false).thenCompose(page -> {
            List<Snapshot> shown = page.values();
            CompletionStage<Optional<HubReply.Overview>> overview = shown.stream().map(Snapshot::head)
                    .anyMatch(Views::needsWorker)
                    ? Backing.overview(hub) : CompletableFuture.completedStage(Optional.empty());
            return overview.thenApply(known -> new WorkflowApi.WorkflowPage(shown.stream()
                    .map(found -> Views.summary(found, known.map(HubReply.Overview::lanes).orElse(List.of()))).toList(),
                    page.cursor().isEmpty() ? null : page.cursor(),
                    request.filter().tags().isEmpty() ? null : request.filter().tags()));
        });
    }

    @Override
    public CompletionStage<String> start(WorkflowApi.StartWorkflow request) {
        HubName hub = backing.name(request.account(), request.hub());
        Started.Builder started = Started.newBuilder().setName(request.name()).putAllTags(Words.tags(request.tags()));
        Words.payload(request.input()).ifPresent(started::setInput);
        Optional.ofNullable(request.version()).map(Events::text).ifPresent(started::setVersion);
        Optional.ofNullable(request.startAtMillis()).map(Events::timestamp).ifPresent(started::setStartAt);
        // The worker of a deployment that was just made may not have made its hub yet.
        CompletionStage<Boolean> creates = hub.deployment().isPresent() ? isOfRole(hub, request.name())
                : CompletableFuture.completedStage(backing.development());
        return creates.thenCompose(may -> (may ? backing.hubs().creatingClient(hub) : backing.hubs().client(hub))
                .start(request.id(), started.build(), request.replace() ? Events.FINISHED : List.of()));
    }

    @Override
    public CompletionStage<WorkflowDetail> show(WorkflowApi.ShowWorkflow request) {
        HubClient hub = backing.client(request.account(), request.hub());
        String id = request.id();
        CompletionStage<?> over = request.awaitEnd() ? hub.await(id, true, false, () -> false)
                : CompletableFuture.completedStage(null);
        return over.thenCompose(waited -> history(hub, id)).thenCompose(history -> {
            Head head = history.head();
            boolean open = !Phase.of(head).isFinished();
            CompletionStage<Optional<String>> customStatus = head.getCustomStatusBytes() == 0
                    ? CompletableFuture.completedStage(Optional.empty())
                    : hub.get(id, true).thenApply(found -> found.flatMap(Snapshot::customStatus));
            CompletionStage<HubReply.OpenWork> work =
                    open ? hub.openWork(id) : CompletableFuture.completedStage(new HubReply.OpenWork(false, List.of()));
            CompletionStage<Boolean> cancelable =
                    open ? isOfRole(hub.name(), head.getName()) : CompletableFuture.completedStage(false);
            return EntityWaits.read(hub, history).thenCompose(entities -> customStatus.thenCompose(status ->
                    work.thenCombine(cancelable, (items, may) -> Views.detail(history, status, items, entities, may, request))));
        });
    }

    @Override
    public CompletionStage<HistoryPage> history(WorkflowApi.ReadHistory request) {
        return history(backing.client(request.account(), request.hub()), request.id())
                .thenApply(history -> HistoryPages.page(history, request.marker(), request.maxResults()));
    }

    @Override
    public CompletionStage<Boolean> signal(WorkflowApi.SendSignal request) {
        return send(backing.client(request.account(), request.hub()), request.id(), request.name(),
                Words.payload(request.payload()));
    }

    @Override
    public CompletionStage<Boolean> cancel(WorkflowApi.WithReason request) {
        HubClient hub = backing.client(request.account(), request.hub());
        return head(hub, request.id()).thenCompose(head -> isOfRole(hub.name(), head.getName())).thenCompose(ofRole -> {
            if (!ofRole) {
                throw new ApiException(409, "NotCancelable", "only the workflow of a role of the kind workflow can be canceled; '"
                        + request.id() + "' is none, so terminate it");
            }
            return send(hub, request.id(), Events.CANCEL_SIGNAL, Words.reason(request.remark()));
        });
    }

    @Override
    public CompletionStage<Boolean> terminate(WorkflowApi.Terminate request) {
        TerminateRequest.Builder order = TerminateRequest.newBuilder().setId(request.id()).setRecursive(request.recursive());
        Words.reason(request.remark()).ifPresent(order::setOutput);
        return backing.client(request.account(), request.hub()).terminate(order.build());
    }

    @Override
    public CompletionStage<Boolean> suspend(WorkflowApi.WithReason request) {
        return backing.client(request.account(), request.hub()).suspend(request.id(), request.remark().reason());
    }

    @Override
    public CompletionStage<Boolean> resume(WorkflowApi.WithReason request) {
        return backing.client(request.account(), request.hub()).resume(request.id(), request.remark().reason());
    }

    @Override
    public CompletionStage<Void> rewind(WorkflowApi.WithReason request) {
        return backing.client(request.account(), request.hub()).rewind(request.id(), request.remark().reason());
    }

    @Override
    public CompletionStage<String> restart(WorkflowApi.Restart request) {
        return backing.client(request.account(), request.hub()).restart(request.id(), request.newId());
    }

    @Override
    public CompletionStage<WorkflowApi.ChildPage> children(WorkflowApi.ListChildren request) {
        HubClient hub = backing.client(request.account(), request.hub());
        return head(hub, request.id()).thenCompose(head -> ChildTree.read(hub, head, request.maxResults(), request.marker()));
    }

    @Override
    public CompletionStage<WorkflowApi.Purged> purge(WorkflowApi.PurgeWorkflow request) {
        HubClient hub = backing.client(request.account(), request.hub());
        return head(hub, request.id()).thenCompose(exists -> hub.purge(request.id(), request.recursive()))
                .thenApply(count -> new WorkflowApi.Purged(count, null));
    }

    @Override
    public CompletionStage<WorkflowApi.Purged> purgeFinished(WorkflowApi.PurgeFinished request) {
        HubClient hub = backing.client(request.account(), request.hub());
        if (request.olderThanSeconds() == null) {
            throw ApiException.invalid("'olderThanSeconds' must be given; 0 stands for any age");
        }
        Set<Phase> phases = Words.phases("the status of a finished workflow", request.statuses(), FINISHED);
        // A date that has jumped ahead makes nothing old.
        long lastMillis = request.olderThanSeconds() == 0 ? backing.clock().epochMillis()
                : Math.max(0, backing.clock().settledMillis() - TimeUnit.SECONDS.toMillis(request.olderThanSeconds()));
        Predicate<Head> wanted = head -> phases.contains(Phase.of(head)) && head.getCompletedMillis() <= lastMillis;
        return hub.listFinished(new Selection(phases, 0, lastMillis, ""), Listing.MAX_PAGE, request.marker())
                .thenCompose(page -> hub.purge(page.values(), request.recursive(), wanted)
                        .thenApply(count -> new WorkflowApi.Purged(count, page.cursor().isEmpty() ? null : page.cursor())));
    }

    /** The programs of a deployment may have workflows of other names in its hub. */
    private CompletionStage<Boolean> isOfRole(HubName hub, String name) {
        return backing.ofDeployments().has(hub).thenCompose(has -> has
                ? roleKinds.of(hub.deployment().orElseThrow(), name).thenApply(kind -> kind.filter(ROLE_KIND::equals).isPresent())
                : CompletableFuture.completedStage(false));
    }

    private static CompletionStage<Boolean> send(HubClient hub, String id, String name, Optional<StringValue> payload) {
        Signal.Builder signal = Signal.newBuilder().setName(name);
        payload.ifPresent(signal::setInput);
        return hub.signal(id, signal.build()).thenApply(sent -> {
            if (!sent) {
                throw new WorkflowException(WorkflowException.Reason.WRONG_STATUS, "the workflow '" + id + "' has finished");
            }
            return true;
        });
    }

    private static CompletionStage<Head> head(HubClient hub, String id) {
        return hub.get(id, false).thenApply(found -> found.orElseThrow(() -> missing(hub, id)).head());
    }

    private static CompletionStage<History> history(HubClient hub, String id) {
        return hub.history(id).thenApply(found -> found.orElseThrow(() -> missing(hub, id)));
    }

    private static WorkflowException missing(HubClient hub, String id) {
        return new WorkflowException(WorkflowException.Reason.NO_WORKFLOW,
                "the hub " + hub.name().name() + " has no workflow '" + id + "'");
    }
}
