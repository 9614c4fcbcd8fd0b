package io.lazuli.fabric.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.host.Exits;
import io.lazuli.host.JobOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** What the API does with jobs and their runs. Keeps nothing. */
public final class JobRoutes {

    static final int MAX_ARGUMENTS = 256;
    static final int MAX_ARGUMENT_CHARS = 4 << 10;
    private static final int MAX_REQUEST_ID_CHARS = 128;

    private final JobService jobs;

    public JobRoutes(JobService jobs) {
        this.jobs = jobs;
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        String name = name(request);
        return jobs.list(name).thenApply(list -> Answer.ok(new JsonObject()
                .put("jobs", AdminJson.array(list.jobs(), job -> job(name, job)))
                .put("runs", AdminJson.array(list.runs(), run -> run(name, run)))));
    }

    public CompletionStage<Answer> start(RoutingContext request) {
        String name = name(request);
        JsonObject body = Parameters.bytes(request).length == 0 ? new JsonObject() : Parameters.body(request);
        if (!Set.of("requestId", "arguments").containsAll(body.fieldNames())) {
            throw AdminErrors.invalid("the body can have 'arguments' and 'requestId', and nothing else");
        }
        return jobs.start(name, role(request), requestId(body), arguments(body)).thenApply(run -> Answer.created(run(name, run)));
    }

    public CompletionStage<Answer> stop(RoutingContext request) {
        String name = name(request);
        return jobs.stop(name, role(request), number(request)).thenApply(run -> Answer.ok(run(name, run)));
    }

    public CompletionStage<Answer> read(RoutingContext request) {
        String name = name(request);
        long offset = Parameters.number(request, "offset", 0, 0, Long.MAX_VALUE);
        return jobs.read(name, role(request), number(request), offset).thenApply(page -> Answer.ok(run(name, page.run()).put(
                "log", JsonObject.of("text", page.text(), "nextOffset", page.nextOffset(), "skipped", page.skipped()))));
    }

    private static String requestId(JsonObject body) {
        if (body.getValue("requestId", UUID.randomUUID().toString()) instanceof String id
                && !id.isEmpty() && id.length() <= MAX_REQUEST_ID_CHARS) {
            return id;
        }
        throw AdminErrors.invalid("'requestId' must be a string of 1 to " + MAX_REQUEST_ID_CHARS + " characters");
    }

    private static List<String> arguments(JsonObject body) {
        if (!(body.getValue("arguments", new JsonArray()) instanceof JsonArray array)
                || !array.stream().allMatch(value -> value instanceof String text && !text.contains("\0"))) {
            throw AdminErrors.invalid("'arguments' must be a list of strings without the character NUL");
        }
        List<String> arguments = array.stream().map(String.class::cast).toList();
        if (arguments.size() > MAX_ARGUMENTS || arguments.stream().mapToInt(String::length).sum() > MAX_ARGUMENT_CHARS) {
            throw AdminErrors.invalid(
                    "a run can have at most " + MAX_ARGUMENTS + " arguments of " + MAX_ARGUMENT_CHARS + " characters together");
        }
        return arguments;
    }

    private static JsonObject job(String deployment, JobInfo job) {
        JobOptions options = job.options();
        return new JsonObject().put("deployment", deployment).put("role", job.role())
                .put("schedule", unless("", options.schedule())).put("timeZone", options.timeZone())
                .put("nextMillis", unless(0L, job.nextMillis())).put("overdue", job.overdue())
                .put("retries", options.retries()).put("overlap", options.overlap())
                .put("timeoutMillis", unless(0L, options.timeoutMillis())).put("beforeUpdate", job.beforeUpdate());
    }

    private static JsonObject run(String deployment, RunInfo run) {
        return new JsonObject().put("deployment", deployment).put("role", run.role()).put("number", run.number())
                .put("state", word(run.result().state())).put("exitCode", unless(Exits.NO_CODE, run.result().exitCode()))
                .put("error", unless("", run.result().error())).put("trigger", word(run.cause().trigger()))
                .put("arguments", new JsonArray(run.cause().arguments())).put("version", run.cause().version())
                .put("dueMillis", run.cause().dueMillis()).put("missed", run.cause().missed())
                .put("attempt", run.attempt()).put("retriedAs", unless(0, run.retriedAs())).put("node", run.node().orElse(null))
                .put("startedAtMillis", unless(0L, run.startedAtMillis())).put("endedAtMillis", unless(0L, run.endedAtMillis()));
    }

    private static <T> T unless(T none, T value) {
        return value.equals(none) ? null : value;
    }

    private static String word(Enum<?> constant) {
        return constant.name().charAt(0) + constant.name().substring(1).toLowerCase(Locale.ROOT);
    }

    private static String name(RoutingContext request) {
        return Parameters.deployment(request.pathParam("name"));
    }

    private static String role(RoutingContext request) {
        return Parameters.role(request.pathParam("role"));
    }

    private static int number(RoutingContext request) {
        return (int) Parameters.number("run", request.pathParam("number"), 1, Integer.MAX_VALUE);
    }
}
