package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.workflow.BulkApi;
import io.lazuli.api.workflow.Changed;
import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.storage.workflow.WorkflowException;
import java.util.concurrent.CompletionStage;

/** Serves the endpoints of hubs, workflows and durable entities, and words their errors. */
public record WorkflowRoutes(HubOperations hubs, WorkflowOperations workflows, BulkOperations bulk, EntityOperations entities) {

    public void addTo(Routes routes) {
        routes.explain(WorkflowException.class, WorkflowRoutes::error);
        routes.serve(HubApi.LIST, hubs::list);
        routes.serve(HubApi.NAMES, hubs::names);
        routes.serve(HubApi.SHOW, hubs::show);
        routes.serve(HubApi.WORKERS, hubs::workers);
        routes.answer(HubApi.CREATE,
                (request, call) -> hubs.create(request).thenApply(hub -> new Answer<>(hub.created() ? 201 : 200, hub)));
        routes.serve(HubApi.DELETE, request -> hubs.delete(request).thenApply(Empty::after));
        routes.serve(HubApi.RESUME, request -> hubs.resume(request).thenApply(Changed::new));
        routes.serve(HubApi.TOKEN, hubs::token);
        routes.serve(WorkflowApi.LIST, workflows::list);
        routes.serve(WorkflowApi.START, request -> workflows.start(request).thenApply(WorkflowApi.WorkflowId::new));
        routes.serve(WorkflowApi.PURGE_FINISHED, workflows::purgeFinished);
        routes.serve(WorkflowApi.SHOW, workflows::show);
        routes.serve(WorkflowApi.PURGE, workflows::purge);
        routes.serve(WorkflowApi.HISTORY, workflows::history);
        routes.serve(WorkflowApi.SIGNAL, request -> workflows.signal(request).thenApply(Changed::new));
        routes.serve(WorkflowApi.CANCEL, request -> workflows.cancel(request).thenApply(Changed::new));
        routes.serve(WorkflowApi.TERMINATE, request -> workflows.terminate(request).thenApply(Changed::new));
        routes.serve(WorkflowApi.SUSPEND, request -> workflows.suspend(request).thenApply(Changed::new));
        routes.serve(WorkflowApi.RESUME, request -> workflows.resume(request).thenApply(Changed::new));
        routes.serve(WorkflowApi.REWIND, request -> workflows.rewind(request).thenApply(done -> new Changed(true)));
        routes.serve(WorkflowApi.RESTART, request -> workflows.restart(request).thenApply(WorkflowApi.WorkflowId::new));
        routes.serve(WorkflowApi.CHILDREN, workflows::children);

        routes.serve(BulkApi.SELECT, bulk::select);
        routes.serve(BulkApi.SIGNAL, (request, call) -> noted(bulk.signal(request), call));
        routes.serve(BulkApi.TERMINATE, (request, call) -> noted(bulk.terminate(request), call));
        routes.serve(BulkApi.REWIND, (request, call) -> noted(bulk.rewind(request), call));

        routes.serve(DurableEntityApi.LIST, entities::list);
        routes.serve(DurableEntityApi.CLEAN, entities::clean);
        routes.serve(DurableEntityApi.SHOW, entities::show);
        routes.serve(DurableEntityApi.DELETE, request -> entities.delete(request).thenApply(done -> new Changed(true)));
        routes.serve(DurableEntityApi.SIGNAL, request -> entities.signal(request).thenApply(done -> new Changed(true)));
    }

    private static CompletionStage<BulkApi.Report> noted(CompletionStage<BulkApi.Report> work, Call call) {
        return work.thenApply(report -> {
            call.note(report.done() + " done, " + report.skipped() + " skipped, " + report.refused() + " refused");
            return report;
        });
    }

    /** Clients repeat what is answered 503, so a call that may have been done gets another status. */
    private static ApiException error(WorkflowException refused) {
        String message = refused.getMessage();
        return switch (refused.reason()) {
            case INVALID -> ApiException.invalid(message);
            case LIMIT -> new ApiException(400, "LimitExceeded", message);
            case NO_HUB -> new ApiException(404, "HubNotFound", message);
            case NO_WORKFLOW -> new ApiException(404, "WorkflowNotFound", message);
            case EXISTS -> new ApiException(409, "WorkflowAlreadyExists", message);
            case WRONG_STATUS -> new ApiException(409, "WrongStatus", message);
            case NODES_TOO_OLD -> new ApiException(409, "NodesTooOld", message);
            case NO_ROOM -> new ApiException(507, "InsufficientStorage", message);
            case BUSY -> new ApiException(503, "ServerBusy", message);
            case TIMED_OUT -> new ApiException(500, "OperationTimedOut", message);
        };
    }
}
