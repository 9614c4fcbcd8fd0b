package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.OfHub;
import io.lazuli.storage.workflow.WorkflowException;
import java.util.concurrent.CompletionStage;

/** What {@link HubApi} does. A method throws or fails with {@link ApiException} or {@link WorkflowException}. */
public interface HubOperations {

    CompletionStage<HubApi.HubPage> list(HubApi.ListHubs request);

    CompletionStage<HubApi.Names> names(HubApi.ListNames request);

    CompletionStage<HubApi.Hub> show(OfHub request);

    CompletionStage<HubApi.Workers> workers(OfHub request);

    CompletionStage<HubApi.Created> create(HubApi.CreateHub request);

    CompletionStage<Void> delete(OfHub request);

    /** False if it was not paused. */
    CompletionStage<Boolean> resume(OfHub request);

    CompletionStage<HubApi.Token> token(HubApi.MakeToken request);
}
