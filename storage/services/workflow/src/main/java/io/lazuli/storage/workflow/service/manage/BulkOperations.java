package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.BulkApi;
import io.lazuli.storage.workflow.WorkflowException;
import java.util.concurrent.CompletionStage;

/** What {@link BulkApi} does. A method throws or fails with {@link ApiException} or {@link WorkflowException}. */
public interface BulkOperations {

    CompletionStage<BulkApi.Selected> select(BulkApi.Select request);

    CompletionStage<BulkApi.Report> signal(BulkApi.SignalAll request);

    CompletionStage<BulkApi.Report> terminate(BulkApi.TerminateAll request);

    CompletionStage<BulkApi.Report> rewind(BulkApi.RewindAll request);
}
