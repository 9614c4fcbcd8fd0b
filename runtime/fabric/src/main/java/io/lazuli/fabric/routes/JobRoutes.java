package io.lazuli.fabric.routes;

import io.lazuli.api.Routes;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.host.Exits;
import io.lazuli.host.JobOptions;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** What the API does with jobs and their runs. */
public record JobRoutes(JobService jobs) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(JobApi.LIST, request -> jobs.list(request.name()).thenApply(list -> new JobApi.Jobs(
                list.jobs().stream().map(job -> job(request.name(), job)).toList(),
                list.runs().stream().map(run -> run(request.name(), run, null)).toList())));
        routes.serve(JobApi.START, this::start);
        routes.serve(JobApi.READ, request -> jobs.read(request.name(), request.role(), request.number(), request.offset())
                .thenApply(page ->
                        run(request.name(), page.run(), new JobApi.RunLog(page.text(), page.nextOffset(), page.skipped()))));
        routes.serve(JobApi.STOP, request ->
                jobs.stop(request.name(), request.role(), request.number()).thenApply(run -> run(request.name(), run, null)));
    }

    private CompletionStage<JobApi.Run> start(JobApi.StartRun request) {
        String requestId = Objects.requireNonNullElseGet(request.options().requestId(), () -> UUID.randomUUID().toString());
        return jobs.start(request.name(), request.role(), requestId, request.options().arguments())
                .thenApply(run -> run(request.name(), run, null));
    }

    private static JobApi.Job job(String deployment, JobInfo job) {
        JobOptions options = job.options();
        return new JobApi.Job(
                deployment, job.role(), unless("", options.schedule()), options.timeZone(), unless(0L, job.nextMillis()),
                job.overdue(), options.retries(), options.overlap(), unless(0L, options.timeoutMillis()), job.beforeUpdate());
    }

    private static JobApi.Run run(String deployment, RunInfo run, JobApi.RunLog log) {
        RunCause cause = run.cause();
        return new JobApi.Run(
                deployment, run.role(), run.number(), FabricErrors.capitalized(run.result().state().name()),
                unless(Exits.NO_CODE, run.result().exitCode()), unless("", run.result().error()),
                FabricErrors.capitalized(cause.trigger().name()), cause.arguments(), cause.version(), cause.dueMillis(),
                cause.missed(), run.attempt(), unless(0, run.retriedAs()), run.node().orElse(null),
                unless(0L, run.startedAtMillis()), unless(0L, run.endedAtMillis()), log);
    }

    private static <T> T unless(T none, T value) {
        return value.equals(none) ? null : value;
    }
}
