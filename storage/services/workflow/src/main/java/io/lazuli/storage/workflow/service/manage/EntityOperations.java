package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.storage.workflow.WorkflowException;
import java.util.concurrent.CompletionStage;

/** What {@link DurableEntityApi} does. A method throws or fails with {@link ApiException} or {@link WorkflowException}. */
public interface EntityOperations {

    CompletionStage<DurableEntityApi.EntityPage> list(DurableEntityApi.ListEntities request);

    CompletionStage<DurableEntityApi.EntityDetail> show(DurableEntityApi.OfEntity request);

    CompletionStage<Void> signal(DurableEntityApi.SignalEntity request);

    CompletionStage<Void> delete(DurableEntityApi.OfEntity request);

    CompletionStage<DurableEntityApi.Cleaned> clean(DurableEntityApi.CleanEntities request);
}
