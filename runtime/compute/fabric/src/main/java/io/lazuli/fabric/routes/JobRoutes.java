package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Name;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.kernel.CronSchedule;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.spec.agent.Exits;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.SecretRef;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What the API does with jobs and their runs. */
public record JobRoutes(FabricService fabric) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(JobApi.LIST, (request, call) -> jobs(call).list(request.name()).thenApply(list -> new JobApi.Jobs(
                list.jobs().stream().map(job -> job(request.name(), job)).toList(),
                list.runs().stream().map(run -> run(request.name(), run, null)).toList())));
        routes.serve(JobApi.ADD, this::add);
        routes.serve(JobApi.REMOVE, (request, call) -> fabric.on(call).addedJobs().remove(request.name(), request.role())
                .thenApply(stopped -> new JobApi.Removed(request.name(), request.role(), stopped)));
        routes.serve(JobApi.START, (request, call) -> start(request, call).thenApply(run -> run(request.name(), run, null)));
        routes.serve(JobApi.READ, (request, call) -> jobs(call)
                .read(request.name(), request.role(), request.number(), request.offset()).thenApply(page ->
                        run(request.name(), page.run(), new JobApi.RunLog(page.text(), page.nextOffset(), page.skipped()))));
        routes.serve(JobApi.STOP, (request, call) -> jobs(call).stop(request.name(), request.role(), request.number())
                .thenApply(run -> run(request.name(), run, null)));
    }

    private JobService jobs(Call call) {
        return fabric.on(call).jobs();
    }

    private CompletionStage<JobApi.Job> add(JobApi.AddJob request, Call call) {
        JobApi.NewJob wanted = request.job();
        AddedJob job = new AddedJob(request.role(), wanted.role() == null ? "" : Name.ROLE.checked(wanted.role()),
                wanted.command(), options(wanted), Boolean.TRUE.equals(wanted.skipsEntrypoint()));
        call.note((job.options().schedule().isEmpty() ? "by hand" : job.options().schedule()) + ": "
                + job.command().stream().map(ShellQuoting::quoteIfNeeded).collect(Collectors.joining(" ")));
        return fabric.on(call).addedJobs().add(request.name(), job).thenApply(added -> job(request.name(), added));
    }

    private static JobOptions options(JobApi.NewJob job) {
        int retries = Objects.requireNonNullElse(job.retries(), 0);
        if (retries < 0 || retries > JobOptions.MAX_RETRIES) {
            throw ApiException.invalid("a job can have 0 to " + JobOptions.MAX_RETRIES + " retries, not " + retries);
        }
        Long timeoutMillis = job.timeoutMillis();
        if (timeoutMillis != null
                && (timeoutMillis < JobOptions.MIN_TIMEOUT_MILLIS || timeoutMillis > JobOptions.MAX_TIMEOUT_MILLIS)) {
            throw ApiException.invalid("the timeout of a job must be from 1 second to "
                    + Duration.ofMillis(JobOptions.MAX_TIMEOUT_MILLIS).toDays() + " days");
        }
        String zone = job.timeZone() == null ? JobOptions.DEFAULT.timeZone() : zone(job.timeZone().strip());
        return new JobOptions(job.schedule() == null ? "" : schedule(job.schedule(), zone), zone, retries, false,
                Objects.requireNonNullElse(timeoutMillis, 0L));
    }

    private static String zone(String name) {
        try {
            return JobOptions.zoneId(name);
        } catch (DateTimeException e) {
            throw ApiException.invalid("the time zone must be one such as Europe/Berlin or UTC, not '" + name + "'");
        }
    }

    private static String schedule(String text, String zone) {
        String expression = text.strip().replaceAll("\\s+", " ");
        try {
            CronSchedule.parse(expression, ZoneId.of(zone));
            return expression;
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("the schedule " + e.getMessage());
        }
    }

    private CompletionStage<RunInfo> start(JobApi.StartRun request, Call call) {
        JobApi.RunOptions options = request.options();
        String requestId = Objects.requireNonNullElseGet(options.requestId(), () -> UUID.randomUUID().toString());
        int instance = Objects.requireNonNullElse(options.instance(), 0);
        if (options.secrets().isEmpty() && instance == 0) {
            return jobs(call).start(request.name(), request.role(), requestId, options.arguments());
        }
        return secretsOfRun(request.name(), request.role(), options.secrets(), call).thenCompose(
                secrets -> jobs(call).start(request.name(), request.role(), requestId, options.arguments(), secrets, instance));
    }

    /** Checks the caller's right to the secrets, each given as {@code key=name}. */
    public CompletionStage<Map<String, SecretRef>> secretsOfRun(String deployment, String role, List<String> given, Call call) {
        if (given.isEmpty()) {
            return CompletableFuture.completedStage(Map.of());
        }
        ChangeParameters.requireRightToSecrets(call);
        Map<String, String> names = new HashMap<>();
        for (String secret : given) {
            String[] parts = secret.split("=", 2);
            if (parts.length < 2) {
                throw ApiException.invalid("a secret of a run is given as KEY=NAME");
            }
            names.put(parts[0], SecretApi.checkedName(parts[1]));
        }
        return fabric.on(call).updates().secretsOfRun(deployment, role, names);
    }

    private static JobApi.Job job(String deployment, JobInfo job) {
        JobOptions options = job.options();
        return new JobApi.Job(
                deployment, job.role(), unless("", options.schedule()), options.timeZone(), unless(0L, job.nextMillis()),
                job.overdue(), options.retries(), options.overlap(), unless(0L, options.timeoutMillis()), job.beforeUpdate(),
                job.added().map(added -> new JobApi.Added(
                        added.role(), added.command(), added.skipsEntrypoint(), job.suspension().orElse(null))).orElse(null));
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
