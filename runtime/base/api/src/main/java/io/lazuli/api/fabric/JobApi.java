package io.lazuli.api.fabric;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Jobs and their runs. */
public final class JobApi {

    public static final Endpoint<OfDeployment, Jobs> LIST = Endpoint.get(
            "/deployments/{name}/jobs", Permission.READ, OfDeployment.class, Jobs.class,
            "Lists the jobs of a deployment and their latest runs").on(Target.DEPLOYMENT);
    public static final Endpoint<AddJob, Job> ADD = Endpoint.put(
            "/deployments/{name}/jobs/{role}", Permission.OPERATE, AddJob.class, Job.class,
            "Adds a job that outlasts deploys; the same job again changes nothing").on(Target.DEPLOYMENT);
    public static final Endpoint<OfJob, Removed> REMOVE = Endpoint.delete(
            "/deployments/{name}/jobs/{role}", Permission.OPERATE, OfJob.class, Removed.class,
            "Removes an added job and stops its runs").on(Target.DEPLOYMENT);
    public static final Endpoint<StartRun, Run> START = Endpoint.post(
            "/deployments/{name}/jobs/{role}/runs", Permission.OPERATE, StartRun.class, Run.class,
            "Starts a run").answering(201).on(Target.DEPLOYMENT);
    public static final Endpoint<ReadRun, Run> READ = Endpoint.get(
            "/deployments/{name}/jobs/{role}/runs/{number}", Permission.READ, ReadRun.class, Run.class,
            "Shows a run with a part of its log").revealing(Reveals.DATA).on(Target.DEPLOYMENT);
    public static final Endpoint<OfRun, Run> STOP = Endpoint.post(
            "/deployments/{name}/jobs/{role}/runs/{number}/stop", Permission.OPERATE, OfRun.class, Run.class, "Stops a run")
            .on(Target.DEPLOYMENT);

    private JobApi() {}

    public record Jobs(List<Job> jobs, List<Run> runs) {}

    /**
     * @param role the name of the job
     * @param added absent for a job of the package
     */
    public record Job(
            String deployment, String role, @Nullable String schedule, String timeZone, @Nullable Long nextMillis,
            boolean overdue, int retries, boolean overlap, @Nullable Long timeoutMillis, boolean beforeUpdate,
            @Omittable Added added) {}

    /**
     * @param role whose code, settings and volumes the job gets
     * @param suspension why it cannot run with the current version; null if it can
     */
    public record Added(String role, List<String> command, boolean skipsEntrypoint, @Nullable String suspension) {}

    public record AddJob(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.JOB) String role, @InBody NewJob job) {}

    /**
     * @param role by default the only one, or the web role
     * @param schedule a cron expression; without one the job runs only by hand
     * @param skipsEntrypoint whether the command runs without the entrypoint of an image
     */
    public record NewJob(List<String> command, @Omittable String role, @Omittable String schedule, @Omittable String timeZone,
            @Omittable Integer retries, @Omittable Long timeoutMillis, @Omittable Boolean skipsEntrypoint) {

        private static final List<String> FIELDS =
                List.of("command", "role", "schedule", "timeZone", "retries", "timeoutMillis", "skipsEntrypoint");

        /** A misspelt field would leave a job without its schedule or its timeout. */
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static NewJob read(JsonNode body) {
            if (!body.propertyStream().allMatch(field -> FIELDS.contains(field.getKey()))) {
                throw ApiException.invalid("the body can have " + String.join(", ", FIELDS) + ", and nothing else");
            }
            List<String> command = RunOptions.readWords("command", body.path("command"));
            if (command.isEmpty()) {
                throw ApiException.invalid("'command' must have at least one word");
            }
            return new NewJob(command, text(body, "role"), text(body, "schedule"), text(body, "timeZone"),
                    field(body, "retries", "a whole number", JsonNode::isInt).map(JsonNode::intValue).orElse(null),
                    field(body, "timeoutMillis", "a whole number", value -> value.isInt() || value.isLong())
                            .map(JsonNode::longValue).orElse(null),
                    field(body, "skipsEntrypoint", "true or false", JsonNode::isBoolean).map(JsonNode::booleanValue)
                            .orElse(null));
        }

        private static String text(JsonNode body, String name) {
            return field(body, name, "a string", JsonNode::isTextual).map(JsonNode::asText).orElse(null);
        }

        private static Optional<JsonNode> field(JsonNode body, String name, String type, Predicate<JsonNode> hasType) {
            if (body.hasNonNull(name) && !hasType.test(body.get(name))) {
                throw ApiException.invalid("'" + name + "' must be " + type);
            }
            return Optional.ofNullable(body.get(name)).filter(hasType);
        }
    }

    public record OfJob(@InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.JOB) String role) {}

    /** @param stoppedRuns the numbers of the runs that had not ended */
    public record Removed(String deployment, String role, List<Integer> stoppedRuns) {}

    /**
     * @param state such as {@code Running} or {@code Succeeded}
     * @param trigger {@code Manual}, {@code Schedule}, {@code Update} or {@code Interactive}
     * @param log only in the reply of {@link #READ}
     */
    public record Run(
            String deployment, String role, int number, String state, @Nullable Integer exitCode, @Nullable String error,
            String trigger, List<String> arguments, int version, long dueMillis, int missed, int attempt,
            @Nullable Integer retriedAs, @Nullable String node, @Nullable Long startedAtMillis, @Nullable Long endedAtMillis,
            @Omittable RunLog log) {

        public boolean hasEnded() {
            return endedAtMillis != null;
        }
    }

    /** @param skipped whether a part before the text is no longer kept */
    public record RunLog(String text, long nextOffset, boolean skipped) {}

    public record StartRun(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role,
            @InBody(optional = true) RunOptions options) {}

    /**
     * @param requestId makes it safe to repeat the request
     * @param secrets further settings of this run, each {@code key=name of a secret}
     * @param instance the index of the instance whose volumes the run uses; 0 if it is left out
     */
    public record RunOptions(@Omittable String requestId, @Omittable List<String> arguments, @Omittable List<String> secrets,
            @Omittable Integer instance) {

        public static final int MAX_ARGUMENTS = 256;
        public static final int MAX_ARGUMENT_CHARS = 4 << 10;
        private static final int MAX_REQUEST_ID_CHARS = 128;
        private static final Set<String> FIELDS = Set.of("requestId", "arguments", "secrets", "instance");

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static RunOptions read(JsonNode body) {
            if (!body.propertyStream().allMatch(field -> FIELDS.contains(field.getKey()))) {
                throw ApiException.invalid(
                        "the body can have 'arguments', 'secrets', 'instance' and 'requestId', and nothing else");
            }
            JsonNode id = body.path("requestId");
            int length = id.isTextual() ? id.asText().length() : 0;
            if (!id.isMissingNode() && (length == 0 || length > MAX_REQUEST_ID_CHARS)) {
                throw ApiException.invalid("'requestId' must be a string of 1 to " + MAX_REQUEST_ID_CHARS + " characters");
            }
            JsonNode secrets = body.path("secrets");
            if (body.has("secrets") && !(secrets.isArray() && secrets.valueStream().allMatch(JsonNode::isTextual))) {
                throw ApiException.invalid("'secrets' must be a list of strings, each key=name");
            }
            JsonNode instance = body.path("instance");
            if (body.has("instance") && !(instance.isInt() && instance.intValue() >= 0)) {
                throw ApiException.invalid("'instance' must be a whole number from 0");
            }
            return new RunOptions(id.textValue(),
                    body.has("arguments") ? readWords("arguments", body.get("arguments")) : List.of(),
                    secrets.valueStream().map(JsonNode::asText).toList(), instance.asInt());
        }

        private static List<String> readWords(String field, JsonNode list) {
            if (!list.isArray() || !list.valueStream().allMatch(value -> value.isTextual() && !value.asText().contains("\0"))) {
                throw ApiException.invalid("'" + field + "' must be a list of strings without the character NUL");
            }
            List<String> arguments = list.valueStream().map(JsonNode::asText).toList();
            if (arguments.size() > MAX_ARGUMENTS || arguments.stream().mapToInt(String::length).sum() > MAX_ARGUMENT_CHARS) {
                throw ApiException.invalid("a run can have at most " + MAX_ARGUMENTS + " arguments of " + MAX_ARGUMENT_CHARS
                        + " characters together");
            }
            return arguments;
        }
    }

    public record OfRun(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role,
            @InPath @Range(min = 1, label = "run") int number) {}

    public record ReadRun(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role,
            @InPath @Range(min = 1, label = "run") int number,
            @InQuery(value = "Of the log, in bytes", fallback = "0") @Range Long offset) {}
}
