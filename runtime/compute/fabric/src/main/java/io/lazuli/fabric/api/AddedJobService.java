package io.lazuli.fabric.api;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Adds and removes jobs without a new version. A change is durable when its stage completes. */
public interface AddedJobService {

    /** It changes nothing if the deployment has exactly this job, and fails if another job or a role has the name. */
    CompletionStage<JobService.JobInfo> add(String deployment, AddedJob job);

    /** Also stops the job's runs, and completes with their numbers. */
    CompletionStage<List<Integer>> remove(String deployment, String job);
}
