package io.lazuli.api.fabric;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Resource;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Deployments and their instances. */
public final class DeploymentApi {

    public static final Endpoint<Empty, Deployments> LIST = Endpoint.get(
            "/deployments", Permission.READ, Empty.class, Deployments.class, "Lists the deployments").on(Target.ANY);
    public static final Endpoint<OfDeployment, Deployment> SHOW = Endpoint.get(
            "/deployments/{name}", Permission.READ, OfDeployment.class, Deployment.class, "Shows a deployment")
            .on(Target.DEPLOYMENT);
    public static final Endpoint<Remove, Removal> REMOVE = Endpoint.delete(
            "/deployments/{name}", Permission.OWN, Remove.class, Removal.class, "Removes a deployment").answering(202)
            .on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Empty> START = Endpoint.post(
            "/deployments/{name}/start", Permission.OPERATE, OfDeployment.class, Empty.class,
            "Starts a stopped deployment").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Empty> STOP = Endpoint.post(
            "/deployments/{name}/stop", Permission.OPERATE, OfDeployment.class, Empty.class,
            "Stops all instances of a deployment, and keeps it").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<Scale, Deployment> SCALE = Endpoint.post(
            "/deployments/{name}/scale", Permission.OPERATE, Scale.class, Deployment.class, "Sets the numbers of instances")
            .on(Target.DEPLOYMENT);
    public static final Endpoint<OfInstance, Empty> RESTART = Endpoint.post(
            "/deployments/{name}/instances/{role}/{index}/restart", Permission.OPERATE, OfInstance.class, Empty.class,
            "Restarts an instance").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<RestartRoles, Accepted> RESTART_ROLES = Endpoint.post(
            "/deployments/{name}/restart", Permission.OPERATE, RestartRoles.class, Accepted.class,
            "Replaces instances step by step, as an update does").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, State> STATE = Endpoint.get(
            "/deployments/{name}/state", Permission.READ, OfDeployment.class, State.class,
            "Tells whether its actors, entities or workflows have stored anything").on(Target.DEPLOYMENT);
    public static final Endpoint<ReadLog, Log> LOG = Endpoint.get(
            "/deployments/{name}/logs", Permission.READ, ReadLog.class, Log.class,
            "Reads a part of an instance's log").revealing(Reveals.DATA).on(Target.DEPLOYMENT);
    public static final Endpoint<ListInstances, Instances> INSTANCES = Endpoint.get(
            "/instances", Permission.READ, ListInstances.class, Instances.class, "Lists instances")
            .on(Target.DEPLOYMENT.in("deployment").orAny());

    private DeploymentApi() {}

    public record Deployments(List<Deployment> deployments) implements Filtered.WithoutOwners<Deployments> {

        @Override
        public Deployments visibleIn(View view) {
            return new Deployments(deployments.stream()
                    .filter(each -> view.sees(Resource.deployment(each.name()), each.projectOrDefault())).toList());
        }
    }

    public record Remove(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "What becomes of the stored state of its actors: keep, delete or delete-all. With purge, its logs "
                    + "go too and the name leaves its project; that also works after a removal", fallback = "keep")
            String state) {}

    /** @param state {@code kept}, {@code deleted}, {@code adopted-kept} or {@code purged}; null if none was stored */
    public record Removal(@Omittable String state, @Omittable RemovedVolumes volumes) {}

    /** @param fate {@code expiring} after a week, {@code kept} or {@code deleted} */
    public record RemovedVolumes(List<String> names, String fate) {}

    public record Scale(@InPath @Named(Name.DEPLOYMENT) String name, @InBody("Numbers by role") Counts counts) {}

    /** Travels as {@code {"web": 3}}. */
    public record Counts(@JsonValue Map<String, Integer> byRole) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Counts read(JsonNode body) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> count : body.properties()) {
                if (!count.getValue().isInt()) {
                    throw ApiException.invalid("'" + count.getKey() + "' must be a whole number of instances");
                }
                counts.put(Name.ROLE.checked(count.getKey()), count.getValue().intValue());
            }
            if (counts.isEmpty()) {
                throw ApiException.invalid("no role is named; the body should be {\"role\": number}");
            }
            return new Counts(counts);
        }
    }

    public record OfInstance(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role, @InPath @Range int index) {}

    public record RestartRoles(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery("All if it is not given") @Named(Name.ROLE) String role,
            @InQuery("Makes it safe to repeat the request: 1 to 64 letters, digits, _ and -") String requestId,
            @InQuery(value = "Waits after so many update domains; 0 for never", fallback = "0") @Range(max = 5)
            Integer pauseAfter,
            @InQuery("For so long a new instance must be Ready") @Range(max = 3_600) Integer minReadySeconds,
            @InQuery("So long its code may take to become Ready") @Range(max = 3_600) Integer healthTimeoutSeconds) {}

    /** @param volumes their names; null if there is none */
    public record State(boolean stored, @Omittable List<String> volumes) {}

    public record ReadLog(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "role/index", fallback = "") String instance,
            @InQuery(value = "In bytes; a negative one counts from the end", fallback = "-65536") @Range(min = Long.MIN_VALUE)
            Long offset,
            @InQuery(fallback = "65536") @Range(min = 1, max = 1 << 20) Integer maxBytes) {}

    /** @param instance {@code deployment/role/index} */
    public record Log(String instance, long nextOffset, String text) {}

    public record ListInstances(
            @InQuery("All if it is not given") @Named(Name.DEPLOYMENT) String deployment,
            @InQuery(value = "Lists those of staged versions instead", fallback = "false") Boolean staged) {

        /** Those of the live version; of all deployments if the name is null. */
        public static ListInstances of(String deployment) {
            return new ListInstances(deployment, null);
        }
    }

    public record Instances(List<Instance> instances) implements Filtered<Instances> {

        @Override
        public Instances visibleIn(View view) {
            return new Instances(view.seen(instances, each -> Resource.deployment(each.deployment())));
        }
    }

    /**
     * @param version null for an instance that only stops
     * @param state such as {@code Pending}, {@code Ready} or {@code Cycling}
     * @param cpuMillicores thousandths of a core that its processes use; null if that is not known, as with the next
     * @param sharedBy how many instances have equal shares of one role host's use; null unless there are several
     * @param done true if its program has exited with 0 and is not restarted, and else null. It then has no node, and the state
     *     {@code Ready}, so that clients which wait for that state go on
     */
    public record Instance(
            @Omittable Integer version, String deployment, String role, int index, @Nullable String node, @Nullable Long pid,
            String state, int restartCount, long sinceMillis, String lastError, @Omittable Integer cpuMillicores,
            @Omittable Long residentBytes, @Omittable Integer sharedBy, @Omittable Boolean done) {

        /** How {@code lastError} begins after a run that did not become Ready in time. */
        public static final String START_TIMEOUT_EXCEEDED = "exceeded 'start-timeout'";

        /** How it begins if the instance stays on a drained node, because no other takes it. */
        public static final String CANNOT_MOVE = "cannot move: ";
        /** Begins the last error of an instance that waits for a role on which it depends. */
        public static final String AWAITS_ROLE = "waiting for role '";

        /** One that is not done. */
        public Instance(Integer version, String deployment, String role, int index, String node, Long pid, String state,
                int restartCount, long sinceMillis, String lastError, Integer cpuMillicores, Long residentBytes,
                Integer sharedBy) {
            this(version, deployment, role, index, node, pid, state, restartCount, sinceMillis, lastError, cpuMillicores,
                    residentBytes, sharedBy, null);
        }

        public boolean hasFinished() {
            return Boolean.TRUE.equals(done);
        }

        /** The state for people, which may be {@code Done}. */
        public String shownState() {
            return hasFinished() ? "Done" : state;
        }

        /** {@code role/index}, which names it within its deployment. */
        public String shortName() {
            return role + "/" + index;
        }
    }
}
