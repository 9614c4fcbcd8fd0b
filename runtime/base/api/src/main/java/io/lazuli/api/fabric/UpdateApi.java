package io.lazuli.api.fabric;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** The versions of deployments. A change answers 200 if nothing changes, 201 if it creates, and 202 if an update begins. */
public final class UpdateApi {

    public static final Endpoint<Deploy, Deployed> DEPLOY = Endpoint.put(
            "/deployments/{name}", Permission.OPERATE, Deploy.class, Deployed.class,
            "Creates, updates or stages a deployment, from a stored package or from the one in the body")
            .answering(201, 200, 202).by(Endpoint.Transport.UPLOAD).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<ChangeOf, Accepted> SET = Endpoint.post(
            "/deployments/{name}/set", Permission.OPERATE, ChangeOf.class, Accepted.class,
            "Changes settings by a rolling update").answering(202, 200).on(Target.DEPLOYMENT);
    public static final Endpoint<RollBack, Accepted> ROLL_BACK = Endpoint.post(
            "/deployments/{name}/rollback", Permission.OPERATE, RollBack.class, Accepted.class,
            "Goes back to an earlier version, or cancels the update under way").answering(202, 200).on(Target.DEPLOYMENT);
    public static final Endpoint<Swap, Accepted> SWAP = Endpoint.post(
            "/deployments/{name}/swap", Permission.OPERATE, Swap.class, Accepted.class,
            "Makes the staged version the live one").answering(202, 200).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Accepted> RESUME = Endpoint.post(
            "/deployments/{name}/resume", Permission.OPERATE, OfDeployment.class, Accepted.class,
            "Lets a paused update go on").answering(202, 200).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Empty> DISCARD_STAGED = Endpoint.delete(
            "/deployments/{name}/staged", Permission.OPERATE, OfDeployment.class, Empty.class,
            "Discards the staged version").answering(202).on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, History> HISTORY = Endpoint.get(
            "/deployments/{name}/history", Permission.READ, OfDeployment.class, History.class,
            "Shows the versions and the update under way").on(Target.DEPLOYMENT);
    public static final Endpoint<Diff, Differences> DIFF = Endpoint.get(
            "/deployments/{name}/diff", Permission.OPERATE, Diff.class, Differences.class,
            "Shows what an update to a stored package would change; settings that look like secrets are masked")
            .on(Target.DEPLOYMENT);

    private UpdateApi() {}

    /** What an update shall change, and how. A client leaves null what it does not give. */
    public record Change(
            @InQuery("Makes it safe to repeat the request: 1 to 64 letters, digits, _ and -") String requestId,
            @InQuery(value = "role=number", name = "count") List<String> counts,
            @InQuery(value = "role.key=value, or *.key=value for all roles. Proxies log URLs, so prefer a body",
                    name = "set") List<String> settings,
            @InQuery(value = "role=host/prefix, or role= for none", name = "route") List<String> routes,
            @InQuery("role=size, such as web=512M") List<String> memory,
            @InQuery(value = "Waits after so many update domains; 0 for never", fallback = "0") @Range(max = 5)
            Integer pauseAfter,
            @InQuery("For so long a new instance must be Ready") @Range(max = 3_600) Integer minReadySeconds,
            @InQuery("So long its code may take to become Ready") @Range(max = 3_600) Integer healthTimeoutSeconds,
            @InQuery("A key that gets the package's value again") List<String> unset,
            @InQuery(value = "Whether all keys get the package's values again", fallback = "false") Boolean reset) {

        /** Gives nothing. */
        public static final Change NONE = new Change(null, null, null, null, null, null, null, null, null, null);
    }

    public record Deploy(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery Change change,
            @InQuery("Whether the new version is staged, if the deployment exists") Boolean staged,
            @InQuery("Whether the deployment is updated, if it exists") Boolean update,
            @InQuery(value = "The SHA-256 of a stored package; the body is empty then", name = "package") String digest) {

        /** Whether it only creates a deployment from the package in its body. */
        public boolean isPlain() {
            return digest == null && update == null && staged == null && change.requestId() == null
                    && (change.memory() == null || change.memory().isEmpty());
        }
    }

    public record ChangeOf(@InPath @Named(Name.DEPLOYMENT) String name, @InQuery Change change) {}

    public record RollBack(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "0 for the one before", fallback = "0") @Range Integer version,
            @InQuery Change change,
            @InQuery("Whether roles get that version's sign-in also where it lets more people in") Boolean weakenSignIn,
            @InQuery("Whether volumes return to the state in which that version left them") Boolean withData) {}

    public record Swap(
            @InPath @Named(Name.DEPLOYMENT) String name, @InQuery Change change,
            @InQuery("Whether roles get that version's sign-in also where it lets more people in") Boolean weakenSignIn) {}

    public record Diff(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "The SHA-256 of a stored package", name = "package", fallback = "") String digest,
            @InQuery Change change) {}

    /** @param warnings sentences about stored events and states that the package may not read; absent if there are none */
    public record Differences(List<Difference> differences, @Omittable List<String> warnings) {

        public Differences {
            warnings = warnings == null || warnings.isEmpty() ? null : List.copyOf(warnings);
        }
    }

    public record Difference(String key, @Nullable String before, @Nullable String after, boolean overridden) {}

    /** @param unreleased the version that is kept although its jobs of {@code before-update} have failed; current is 0 then */
    public record History(
            int current, @Nullable Integer staged, List<StagedRole> stagedRoles, @Nullable Progress update,
            List<Version> versions, @Omittable Integer unreleased) {}

    public record StagedRole(String name, List<String> urls) {}

    public record Progress(int version, String stage, int step, List<Step> steps) {}

    /** @param instances each as {@code role/index} */
    public record Step(int updateDomain, List<String> instances) {}

    /**
     * @param overridden the keys only: their values may be secrets
     * @param images by role; absent if there are none, or if its package is gone
     * @param build the number of the build that has made its package, if one has
     * @param commit of that build's source, if it is known
     * @param takenBack of an undone update since the current version: the names of the settings whose changes were lost with it
     */
    public record Version(
            int version, String cause, String packageDigest, long atMillis, String outcome, String error,
            List<String> overridden, @Omittable Map<String, Deployment.Image> images, @Omittable Integer build,
            @Omittable String commit, @Omittable List<String> takenBack) {}
}
