package io.lazuli.admin;

import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.JobList;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.JobService.Trigger;
import io.lazuli.host.JobOptions;
import io.lazuli.host.RunResult;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Has one lost run, and writes down what it is asked to do. */
record FakeJobs(List<String> calls) implements JobService {

    private static final RunInfo RUN = new RunInfo(
            "report", 7, new RunCause(Trigger.SCHEDULE, "", List.of(), 2, 100, 3), 1, RunResult.of(RunResult.State.LOST, "gone"),
            Optional.of("node-1"), 200, 300, 0);

    @Override
    public CompletionStage<RunInfo> start(String deployment, String role, String requestId, List<String> arguments) {
        return answer(RUN, "start", deployment, role, requestId, arguments);
    }

    @Override
    public CompletionStage<RunInfo> stop(String deployment, String role, int number) {
        return answer(RUN, "stop", deployment, role, number);
    }

    @Override
    public CompletionStage<JobList> list(String deployment) {
        JobInfo job = new JobInfo("report", new JobOptions("@daily", "UTC", 0, false, 0), false, 400, false);
        return answer(new JobList(List.of(job), List.of(RUN)), "list", deployment);
    }

    @Override
    public CompletionStage<RunPage> read(String deployment, String role, int number, long offset) {
        return answer(new RunPage(RUN, "hello", offset + 5, false), "read", deployment, role, number);
    }

    private <T> CompletionStage<T> answer(T value, Object... call) {
        calls.add(Arrays.toString(call));
        return CompletableFuture.completedStage(value);
    }
}
