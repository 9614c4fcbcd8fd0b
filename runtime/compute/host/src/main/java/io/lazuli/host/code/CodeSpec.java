package io.lazuli.host.code;

import com.typesafe.config.Config;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.log.Mask;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.network.OwnNetwork;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.spec.conf.RoleKeyTable;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one run of an instance needs to know.
 *
 * @param generation of the instance
 * @param interruptAfterMillis from being asked to stop to being interrupted
 * @param options for the node; a role host has none
 * @param memoryMib the role's {@code memory}
 * @param arguments of a job
 * @param grant its secrets and the variables of its databases are added to the settings
 * @param besideInstance of a job, as in {@link io.lazuli.spec.agent.JobProtocol.Order}
 * @param codeOptions for the code that runs a class, as {@link RoleKeyTable#forRoleHost} gives them
 */
public record CodeSpec(
        InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
        long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib, CodePlace place,
        List<String> arguments, Grant grant, Optional<RoleKind> besideInstance, Config codeOptions) {

    /** Shorter plain settings are words such as {@code true}, whatever their names say. */
    private static final int MIN_PASSWORD_CHARS = 8;

    public CodeSpec {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(grant.secrets());
        all.putAll(DatabaseVariables.of(grant.databases(), all.keySet()));
        settings = Map.copyOf(all);
        arguments = List.copyOf(arguments);
    }

    public CodeSpec(
            InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
            long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib,
            CodePlace place, List<String> arguments, Grant grant) {
        this(key, generation, run, kind, roleClass, settings, stopTimeoutMillis, interruptAfterMillis, jars, options, memoryMib,
                place, arguments, grant, Optional.empty(), RoleKeyTable.forRoleHost(options));
    }

    public CodeSpec(
            InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
            long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib,
            CodePlace place) {
        this(key, generation, run, kind, roleClass, settings, stopTimeoutMillis, interruptAfterMillis, jars, options, memoryMib,
                place, List.of(), Grant.NONE);
    }

    /** Whether the role has {@code actor-system = own}. A job that runs its code has no actors. */
    public boolean hasOwnActorSystem() {
        return (kind == RoleKind.ACTOR || kind == RoleKind.ENTITY) && codeOptions.getBoolean("ownActorSystem");
    }

    /** Hides what the cloud has given the code and no reader of its log may see. */
    public Mask mask() {
        return grant.mask().and(Mask.of(place.workflows().signatures()));
    }

    /** Errors are stored and shown to readers. So this also hides the plain settings that look like secrets. */
    public Mask errorMask() {
        return mask().and(settingsMask());
    }

    /** The credentials that the cloud gives to every run do not count. */
    public boolean hasOwnSecrets() {
        return !grant.secretValues().isEmpty() || !settingsMask().isEmpty();
    }

    private Mask settingsMask() {
        return Mask.of(settings.entrySet().stream()
                .filter(setting -> setting.getValue().length() >= MIN_PASSWORD_CHARS)
                .filter(setting -> Secrets.isSecret(setting.getKey(), setting.getValue())).map(Map.Entry::getValue).toList());
    }

    /** Null for code that needs none. Blocks. */
    public Sandbox openSandbox(RunIdentity.Admission admission) throws IOException {
        if (grant.sandboxes().isEmpty()) {
            return null;
        }
        Sandbox sandbox = grant.sandboxes().get().open(key);
        try {
            if (grant.network().isPresent()) {
                sandbox.join(openNetwork(admission));
            }
            return sandbox;
        } catch (IOException | RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    /** For code that must have its own network. Blocks. */
    public NetworkNamespace openNetwork(RunIdentity.Admission admission) throws IOException {
        OwnNetwork network = grant.network().orElseThrow();
        Stream<HostPort> link = options.command().isEmpty() && !options.hasImage()
                ? Stream.of(new HostPort(LoopbackPort.HOST, place.link().port())) : Stream.empty();
        return network.open(Stream.concat(link, grant.databases().stream().map(one -> new HostPort(one.host(), one.port()))),
                Stream.concat(admission.variables().values().stream(), Stream.of(place.workflows().connectionString())));
    }

    /** Without the settings. */
    @Override
    public String toString() {
        return "CodeSpec[" + key + ", run " + run + "]";
    }

    /** How long work may go on after a stop. The rest of the stop timeout is left for interrupts and for cleaning up. */
    long graceMillis() {
        return stopTimeoutMillis - Math.min(interruptAfterMillis, stopTimeoutMillis / 2);
    }

    /** The id that the code sees. A worker's code that runs as a job must not get the id of one of its instances. */
    public String instanceId() {
        return kind == RoleKind.JOB ? key.deployment() + "/" + key.role() + "/run-" + key.index() : key.toString();
    }
}
