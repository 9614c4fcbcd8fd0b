package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowApi.HistoryPage;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.storage.workflow.WorkflowException;
import java.util.concurrent.CompletionStage;

/**
 * What {@link WorkflowApi} does. A method throws or fails with {@link ApiException} or {@link WorkflowException}. A boolean tells
 * whether something has changed.
 */
public interface WorkflowOperations {

    CompletionStage<WorkflowApi.WorkflowPage> list(WorkflowApi.ListWorkflows request);

    /** Returns the id. */
    CompletionStage<String> start(WorkflowApi.StartWorkflow request);

    CompletionStage<WorkflowDetail> show(WorkflowApi.ShowWorkflow request);

    CompletionStage<HistoryPage> history(WorkflowApi.ReadHistory request);

    /** Fails if the workflow has finished, because nobody would get the signal. So does {@link #cancel}. */
    CompletionStage<Boolean> signal(WorkflowApi.SendSignal request);

    CompletionStage<Boolean> cancel(WorkflowApi.WithReason request);

    CompletionStage<Boolean> terminate(WorkflowApi.Terminate request);

    CompletionStage<Boolean> suspend(WorkflowApi.WithReason request);

    CompletionStage<Boolean> resume(WorkflowApi.WithReason request);

    CompletionStage<Void> rewind(WorkflowApi.WithReason request);

    /** Returns the id. */
    CompletionStage<String> restart(WorkflowApi.Restart request);

    CompletionStage<WorkflowApi.ChildPage> children(WorkflowApi.ListChildren request);

    CompletionStage<WorkflowApi.Purged> purge(WorkflowApi.PurgeWorkflow request);

    CompletionStage<WorkflowApi.Purged> purgeFinished(WorkflowApi.PurgeFinished request);
}
