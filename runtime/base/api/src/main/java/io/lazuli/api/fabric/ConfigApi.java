package io.lazuli.api.fabric;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.Empty;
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
import io.lazuli.api.fabric.UpdateApi.Change;
import io.lazuli.api.fabric.UpdateApi.Differences;
import java.util.List;
import java.util.Map;

/**
 * The settings of deployments. The changes are those of {@link UpdateApi} with their settings in the body, because proxies log
 * URLs. They have paths of their own, so an earlier release refuses them instead of ignoring the body.
 */
public final class ConfigApi {

    public static final Endpoint<OfDeployment, Config> SHOW = Endpoint.get(
            "/deployments/{name}/config", Permission.OPERATE, OfDeployment.class, Config.class,
            "Lists the settings that apply to each role; those that look like secrets are masked").on(Target.DEPLOYMENT);
    public static final Endpoint<OfDeployment, Config> REVEAL = Endpoint.get(
            "/deployments/{name}/config/unmasked", Permission.OPERATE, OfDeployment.class, Config.class,
            "Lists the settings with all plain values; those of secrets are not shown")
            .revealing(Reveals.SECRETS).on(Target.DEPLOYMENT);
    public static final Endpoint<Configure, Accepted> SET = Endpoint.post(
            "/deployments/{name}/config", Permission.OPERATE, Configure.class, Accepted.class,
            "Changes settings by a rolling update; the body has them").answering(202, 200).on(Target.DEPLOYMENT);
    public static final Endpoint<DeployStored, Accepted> DEPLOY = Endpoint.put(
            "/deployments/{name}/version", Permission.OPERATE, DeployStored.class, Accepted.class,
            "Creates, updates or stages a deployment from a stored package; the body has settings")
            .answering(201, 200, 202).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<Compare, Differences> DIFF = Endpoint.post(
            "/deployments/{name}/changes", Permission.OPERATE, Compare.class, Differences.class,
            "Shows what an update with the settings in the body would change; those that look like secrets are masked")
            .changingNothing().on(Target.DEPLOYMENT);
    public static final Endpoint<Compare, Differences> REVEAL_DIFF = Endpoint.post(
            "/deployments/{name}/changes/unmasked", Permission.OPERATE, Compare.class, Differences.class,
            "Shows what an update would change, with all plain values")
            .changingNothing().revealing(Reveals.SECRETS).on(Target.DEPLOYMENT);
    public static final Endpoint<Compare, Losses> LOSSES = Endpoint.post(
            "/deployments/{name}/losses", Permission.OPERATE, Compare.class, Losses.class,
            "Lists what programs have written outside volumes, and an update would delete; the package is optional")
            .changingNothing().on(Target.DEPLOYMENT);
    /** An earlier release would ignore further parameters of {@link #LOSSES}, and report no loss. */
    public static final Endpoint<EndingCommand, Losses> COMMAND_LOSSES = Endpoint.post(
            "/deployments/{name}/commands/{command}/losses", Permission.OPERATE, EndingCommand.class, Losses.class,
            "Lists what programs have written outside volumes, and a command such as restart or stop would delete")
            .changingNothing().on(Target.DEPLOYMENT);
    public static final Endpoint<NodeDrain, Losses> NODE_LOSSES = Endpoint.post(
            "/nodes/{node}/drain/losses", Permission.OPERATE, NodeDrain.class, Losses.class,
            "Lists what the programs of a node have written outside volumes, and a drain would delete").changingNothing();

    public static final Endpoint<Empty, SettableKeys> KEYS = Endpoint.get(
            "/role-keys", Permission.OPERATE, Empty.class, SettableKeys.class,
            "Lists the keys of service.conf that a body can set; 503 while a node would ignore them").on(Target.ANY);

    /** Among the keys of {@link Settings}, and in {@code unset}. Its value names the secret that visitors must know. */
    public static final String BASIC_AUTH = "*.basic-auth";

    private ConfigApi() {}

    /**
     * The role {@code *} stands for the whole deployment. Of two entries for one key the later one counts, and a secret goes
     * before a plain value.
     *
     * @param settings each {@code role.key=value}
     * @param secrets each {@code role.key=name of a secret}
     * @param keys each {@code role.key=value}, with one of {@link #KEYS}; {@code unset=role.keys.key} takes one back.
     *     The keys of all roles are {@code *.databases} and {@link #BASIC_AUTH}
     * @param build is ignored by a node without builds, as is the next
     * @param fromBuild of a deploy: the number of the build whose result it is
     */
    public record Settings(
            List<String> settings, List<String> secrets, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keys,
            @Omittable BuildConfigChange build, @Omittable Integer fromBuild) {

        public static final Settings NONE = new Settings(List.of(), List.of(), List.of());

        public Settings(List<String> settings, List<String> secrets, List<String> keys) {
            this(settings, secrets, keys, null, null);
        }

        /** Both may be null. */
        public Settings withBuild(BuildConfigChange change, Integer number) {
            return new Settings(settings, secrets, keys, BuildConfigChange.NONE.equals(change) ? null : change, number);
        }

        @Override
        public String toString() {
            return settings.size() + " settings and " + secrets.size() + " secrets";
        }
    }

    public record Configure(
            @InPath @Named(Name.DEPLOYMENT) String name, @InQuery Change change, @InBody(optional = true) Settings body) {}

    public record DeployStored(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery Change change,
            @InQuery("Whether the new version is staged, if the deployment exists") Boolean staged,
            @InQuery("Whether the deployment is updated, if it exists") Boolean update,
            @InQuery(value = "The SHA-256 of a stored package", name = "package", fallback = "") String digest,
            @InQuery("Whether the databases are created that it names and its project lacks") Boolean createDatabases,
            @InBody(optional = true) Settings body) {}

    public record Compare(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(value = "The SHA-256 of a stored package", name = "package", fallback = "") String digest,
            @InQuery Change change,
            @InBody(optional = true) Settings body) {}

    /** A command that ends instances. A client leaves null what does not belong to it. */
    public record EndingCommand(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath("restart, stop, rm, scale, rollback, swap, or discard for the staged version") String command,
            @InQuery("Of a restart; all if it is not given") @Named(Name.ROLE) String role,
            @InQuery("Of a restart of one instance") @Range Integer index,
            @InQuery(value = "Of scale: role=number", name = "count") List<String> counts,
            @InQuery(value = "Of a rollback; 0 for the one before", fallback = "0") @Range Integer version,
            @InQuery("Of a rollback or a swap") Boolean weakenSignIn,
            @InQuery("Of a rollback") Boolean withData,
            @InQuery(value = "Whether it waits only 1.5 s for the nodes, and not 3 s", fallback = "false") Boolean quick) {

        /** One without parameters. */
        public static EndingCommand of(String name, String command) {
            return new EndingCommand(name, command, null, null, null, null, null, null, null);
        }

        /** Role and index may be null. */
        public static EndingCommand restart(String name, String role, Integer index) {
            return new EndingCommand(name, "restart", role, index, null, null, null, null, null);
        }

        /** @param counts of instances, by role */
        public static EndingCommand scale(String name, Map<String, Integer> counts) {
            return new EndingCommand(name, "scale", null, null,
                    counts.entrySet().stream().map(count -> count.getKey() + "=" + count.getValue()).toList(),
                    null, null, null, null);
        }

        public static EndingCommand rollBack(UpdateApi.RollBack request) {
            return new EndingCommand(
                    request.name(), "rollback", null, null, null, request.version(), request.weakenSignIn(),
                    request.withData(), null);
        }

        public static EndingCommand swap(UpdateApi.Swap request) {
            return new EndingCommand(request.name(), "swap", null, null, null, null, request.weakenSignIn(), null, null);
        }

        public EndingCommand withQuick(boolean wanted) {
            return new EndingCommand(name, command, role, index, counts, version, weakenSignIn, withData, wanted);
        }
    }

    public record NodeDrain(
            @InPath String node,
            @InQuery(value = "Whether it waits only 1.5 s for the nodes, and not 3 s", fallback = "false") Boolean quick) {}

    /**
     * @param partial whether a node has not answered, or has searched only a part of the files
     * @param instances that have written the files, each as {@code role/index}; absent for an update, and if there are none.
     *     For a node, these and the roles begin with {@code deployment/}
     * @param unsupported true if a node or the cloud's format level cannot search at all; otherwise absent
     */
    public record Losses(
            List<Loss> losses, boolean partial, @Omittable List<String> instances, @Omittable Boolean unsupported) {

        public static final Losses NONE = new Losses(List.of(), false);

        public Losses {
            instances = instances == null || instances.isEmpty() ? null : List.copyOf(instances);
        }

        public Losses(List<Loss> losses, boolean partial) {
            this(losses, partial, null, null);
        }
    }

    /**
     * @param path for people; that of a directory ends with a slash
     * @param remedy how to keep it, or why that is not possible
     */
    public record Loss(String role, String path, String remedy) {}

    public record SettableKeys(List<String> keys) {}

    /**
     * Of the live version, in the order of role and key.
     *
     * @param keys of {@code service.conf} that are set by hand, by role and then by key; absent if there are none
     * @param volumes by role; absent if there are none
     * @param images likewise
     * @param build absent if the deployment remembers nothing
     * @param basicAuth the secret that visitors must know; absent if there is none
     */
    public record Config(int version, List<Setting> settings, @Omittable Map<String, Map<String, String>> keys,
            @Omittable Map<String, List<Deployment.DeclaredVolume>> volumes,
            @Omittable Map<String, Deployment.Image> images, @Omittable BuildConfig build, @Omittable SecretUse basicAuth) {}

    /**
     * @param source {@code package}, {@code deployment} or {@code role}; each overrides those before it
     * @param value null if it is masked or comes from a secret
     */
    public record Setting(
            String role, String key, String source, @Nullable String value, boolean masked, @Omittable SecretUse secret) {}

    /** @param newest 0 if the secret has no value any more */
    public record SecretUse(String name, int version, int newest) {}
}
