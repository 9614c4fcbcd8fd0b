package io.lazuli.fabric.api;

import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.host.ExitCall;
import io.lazuli.host.FilledDisk;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;

/**
 * What the fabric does for those who manage a cloud; works the same on every node. Changes are durable when their stage
 * completes, and take effect afterwards: whoever wants to see instances run asks {@link #instances} until they do.
 *
 * <p>Every stage fails with {@link FabricException} alone, and then nothing has changed; except that after
 * {@code UNAVAILABLE} a change may yet turn out to have been made. Asking for it again is harmless.
 */
public interface FabricService {

    /**
     * Checks a role package, stores it and makes it run under a name that is free.
     *
     * @param name 1 to 63 of {@code a-z 0-9 -}, a hyphen neither first nor last
     * @param jar a file that stays until the stage completes and belongs to the caller
     * @param counts instances by role, for roles whose count shall differ from the package's
     * @param settings role, then key, to value; override those of the package
     * @param routes by web role; they replace those that the package gives that role
     */
    CompletionStage<DeploymentInfo> deploy(
            String name, Path jar, Map<String, Integer> counts, Map<String, Map<String, String>> settings,
            Map<String, List<Route>> routes);

    /** With the routes of the package. */
    default CompletionStage<DeploymentInfo> deploy(
            String name, Path jar, Map<String, Integer> counts, Map<String, Map<String, String>> settings) {
        return deploy(name, jar, counts, settings, Map.of());
    }

    /**
     * The same service on behalf of another. It creates deployments in the requester's project, and refuses to touch a name of
     * another project than the one that admitted the request. Without this, it acts for the cloud.
     */
    FabricService as(Requester requester);

    default FabricService on(Call call) {
        return as(Requester.of(call));
    }

    /** Who has the name, as its one writer knows it. */
    CompletionStage<Tenure> tenure(String name);

    /** It needs no controller, and answers also for a name without a deployment. */
    CompletionStage<DeclaredVolumes> declaredVolumes(String name);

    /** As {@link LivingDeployments#find}. It needs no controller. */
    CompletionStage<Optional<LivingDeployments.Deployment>> living(String name);

    /** What the projects have, as the controller knows it. The removed deployments of the default project are left out. */
    CompletionStage<List<Holding>> holdings();

    /** Includes those of changes that are under way. It fails before the format level {@code GATEWAY}. */
    CompletionStage<List<CustomHost>> customHosts();

    /** Moves a deployment, also a removed one, or changes its sandbox or network. Its instances start anew. */
    CompletionStage<Void> setTenancy(String name, Tenancy tenancy);

    /** Fails as {@link #setTenancy} would now, and changes nothing. */
    CompletionStage<Void> checkTenancy(String name, Tenancy tenancy);

    /** Gives a name to the requester's project without a deployment. It fails if another project has the name. */
    CompletionStage<Void> reserve(String name);

    /** The requester has sent all bytes of the package, and may name it by its digest for a while. */
    CompletionStage<Void> noteUpload(String digest);

    /**
     * Fails as for a package that is not stored, unless the requester operates the cloud or a deployment that has the package,
     * or has sent the package lately.
     */
    CompletionStage<Void> checkPackage(String digest);

    UpdateService updates();

    /**
     * What the one writer of a deployment's name knows now.
     *
     * @param project empty if the name is free
     * @param createdAtMillis empty unless the name has a deployment that is not being removed
     */
    record NameState(long revision, Optional<String> project, Optional<Long> createdAtMillis) {}

    /** @param volumes their full names */
    record VolumeForecast(List<String> volumes, StoredState.Disposal disposal) {}

    /** What the volumes of a name follow. */
    CompletionStage<NameState> nameState(String name);

    /** The volumes of a name, and the disposal that a removal would apply. One that is under way yields only to a purge. */
    CompletionStage<VolumeForecast> volumesAtRemoval(String name, StoredState.Disposal wanted);

    JobService jobs();

    AddedJobService addedJobs();

    RestoreService restores();

    TrafficService traffic();

    /** A drained node hands its instances over to others and gets none, also after a restart, until this is taken back. */
    CompletionStage<Void> setDrained(NodeId node, boolean drained);

    /**
     * Begins to even out the instances over the nodes, and tries again what has failed. It is not durable: another controller
     * knows nothing of it. This and the next need the format level {@code SCALING}.
     */
    CompletionStage<Rebalancing> rebalance();

    CompletionStage<Rebalancing> rebalancing();

    /** Stops all instances because all nodes are about to stop. Nodes that still run after the duration start theirs again. */
    CompletionStage<Void> suspendInstances(Duration duration);

    /** In the order of their names. */
    CompletionStage<List<DeploymentInfo>> deployments();

    CompletionStage<DeploymentInfo> deployment(String name);

    /** Of the deployments with a problem, a queue or a scale rule. It needs the format level {@code APPLICATIONS}. */
    CompletionStage<List<Work>> work();

    /**
     * Changes the named roles' instance counts, the others stay; fewer ends the instances with the highest indexes. It pauses
     * the scale rules of these roles.
     */
    CompletionStage<DeploymentInfo> scale(String name, Map<String, Integer> counts);

    /** Keeps the roles that follow a scale rule at zero, or lets them follow it again. It is for budgets, and pauses no rule. */
    CompletionStage<Void> setHeld(String name, boolean held);

    /** A stopped deployment has no instances and follows no schedule. It keeps its counts, its routes and its state. */
    CompletionStage<Void> setStopped(String name, boolean stopped);

    /** Replaces an instance by a new one; one that is Failed for having ended nodes or filled a disk may run again. */
    CompletionStage<Void> restart(InstanceKey instance);

    /**
     * Replaces the instances of a role step by step, as an update does. Completes with the number of that update's version.
     *
     * @param role empty for all roles
     */
    CompletionStage<Integer> restartRoles(String name, String role, String requestId, UpdatePolicy policy);

    /** Whether a removal would find anything that the actors, entities or workflows of this name have stored. */
    CompletionStage<Boolean> hasStoredState(String name);

    /** Notes that an instance has ended its node; one that has ended two runs nowhere until it is restarted. */
    CompletionStage<Void> noteExit(ExitCall call);

    /**
     * Bars the copy: it runs nowhere until it is restarted. Completes with false if it was restarted, stopped or removed since,
     * or if not all nodes know such bars.
     */
    CompletionStage<Boolean> noteFilledDisk(FilledDisk filled);

    /**
     * Ends the deployment; its project can use the name again when all its instances have stopped. The first removal decides on
     * its state, but a purge may follow at any time.
     */
    CompletionStage<StoredState.Fate> remove(String name, StoredState.Disposal disposal);

    /** Desired instances with what is known of them, and those that are still stopping, in the order of their keys. */
    CompletionStage<List<InstanceInfo>> instances(Optional<String> deployment);

    /**
     * Reads an instance's log from {@code offset} (negative: that many bytes before its end).
     *
     * @param maxBytes 1 to 1 MiB
     */
    CompletionStage<LogText> readLog(InstanceKey instance, long offset, int maxBytes);

    /** The node to which the instance is assigned. Only that node knows whether it runs. */
    CompletionStage<InstanceLocation> locate(InstanceKey instance);

    /** @param generations of the copies that shall run, without a staged one */
    record InstanceLocation(Address node, Tenure tenure, List<Long> generations) {}

    /**
     * @param packageDigest lower-case hex SHA-256
     * @param removing whether it only waits for its instances to stop
     * @param missingSettings what has to be set before it can be started, as keys of {@link Overrides}
     * @param held see {@link #setHeld}
     */
    record DeploymentInfo(
            String name, String packageDigest, long createdAtMillis, boolean removing, List<RoleInfo> roles, boolean stopped,
            List<String> missingSettings, String project, boolean held, TrafficState traffic) {
        public DeploymentInfo {
            roles = List.copyOf(roles);
            // A node of an earlier version sends none.
            missingSettings = missingSettings == null ? List.of() : List.copyOf(missingSettings);
            project = project == null ? Resource.DEFAULT_PROJECT : project;
            traffic = TrafficState.orLive(traffic);
        }

        public DeploymentInfo(
                String name, String packageDigest, long createdAtMillis, boolean removing, List<RoleInfo> roles, boolean stopped,
                List<String> missingSettings, String project) {
            this(name, packageDigest, createdAtMillis, removing, roles, stopped, missingSettings, project, false,
                    TrafficState.LIVE);
        }

        public DeploymentInfo(
                String name, String packageDigest, long createdAtMillis, boolean removing, List<RoleInfo> roles, boolean stopped,
                List<String> missingSettings) {
            this(name, packageDigest, createdAtMillis, removing, roles, stopped, missingSettings, Resource.DEFAULT_PROJECT);
        }

        public DeploymentInfo(String name, String packageDigest, long createdAtMillis, boolean removing, List<RoleInfo> roles) {
            this(name, packageDigest, createdAtMillis, removing, roles, false, List.of());
        }
    }

    /**
     * @param instances how many there shall be
     * @param ready how many are
     * @param routes beside its default names
     * @param runs {@code site}, {@code war}, {@code program} or {@code image}; empty for a class of the role API
     * @param scaling empty if it has no scale rule
     * @param blobs empty unless it takes the changes of blobs
     * @param exposure its ports, and who reaches it
     * @param image only its {@link ImageOptions#summary}
     * @param databases the names of those that it gets
     */
    record RoleInfo(String name, RoleKind kind, int instances, int ready, List<Route> routes, String runs,
            Optional<RoleScaling> scaling, Optional<BlobFeed> blobs, Exposure exposure, List<VolumeMount> volumes,
            ImageOptions image, List<String> databases) {
        public RoleInfo {
            // A node of an earlier version sends none.
            databases = databases == null ? List.of() : List.copyOf(databases);
            image = image == null ? ImageOptions.NONE : image;
            runs = runs == null ? "" : runs;
            volumes = volumes == null ? List.of() : List.copyOf(volumes);
            scaling = Objects.requireNonNullElse(scaling, Optional.empty());
            blobs = Objects.requireNonNullElse(blobs, Optional.empty());
            exposure = exposure != null ? exposure
                    : new Exposure("", kind == RoleKind.WEB || !routes.isEmpty(), NetworkOptions.NONE);
        }

        public RoleInfo(String name, RoleKind kind, int instances, int ready, List<Route> routes, String runs,
                Optional<RoleScaling> scaling) {
            this(name, kind, instances, ready, routes, runs, scaling, Optional.empty(), null, List.of(), ImageOptions.NONE,
                    List.of());
        }

        public RoleInfo(String name, RoleKind kind, int instances, int ready, List<Route> routes, String runs) {
            this(name, kind, instances, ready, routes, runs, Optional.empty());
        }

        public RoleInfo(String name, RoleKind kind, int instances, int ready, List<Route> routes) {
            this(name, kind, instances, ready, routes, "");
        }

        /** What its addresses follow from. */
        public WebRoleInfo webRole(String deployment) {
            return new WebRoleInfo(deployment, name, routes, "").withExposure(exposure);
        }

        public RoleInfo(String name, RoleKind kind, int instances, int ready) {
            this(name, kind, instances, ready, List.of());
        }
    }

    /**
     * @param node where it runs or is about to, empty while it has none
     * @param pid the process its code runs in, empty while not reported
     * @param sinceMillis when it entered the state, epoch milliseconds; 0 while not reported
     * @param lastError one line, empty if there was none; without a node, why it has none
     * @param version of the deployment that it runs; 0 if it only stops
     * @param staged whether that is the staged version
     */
    record InstanceInfo(
            InstanceKey key, Optional<String> node, Optional<Long> pid, InstancePhase phase, int restartCount, long sinceMillis,
            String lastError, int version, boolean staged) {

        /** How {@code lastError} begins if memory or CPU is missing. */
        public static final String NO_ROOM = "no room for ";
        /** How it begins if the nodes run as many instances as they may. */
        public static final String NO_PLACE = "no node has room: ";

        public InstanceInfo(
                InstanceKey key, Optional<String> node, Optional<Long> pid, InstancePhase phase, int restartCount,
                long sinceMillis, String lastError) {
            this(key, node, pid, phase, restartCount, sinceMillis, lastError, 0, false);
        }

        /** Whether it is Pending because the nodes are full. */
        public boolean lacksRoom() {
            return phase == InstancePhase.PENDING && (lastError.startsWith(NO_ROOM) || lastError.startsWith(NO_PLACE));
        }

        /** Whether it is Ready, but keys of its entity role block their threads. */
        public boolean hasBlockedKeys() {
            return phase == InstancePhase.READY && lastError.startsWith(InstanceStatus.BLOCKED_KEYS);
        }

        public InstanceInfo ofVersion(int number, boolean isStaged) {
            return new InstanceInfo(key, node, pid, phase, restartCount, sinceMillis, lastError, number, isStaged);
        }
    }

    /** An instance's life as people see it: that of the host, and what only the fabric knows. */
    enum InstancePhase {
        /** No node has room for it. */
        PENDING,
        STARTING, READY, STOPPING, STOPPED, CYCLING, FAILED, UNHEALTHY,
        /** Its node does not answer; it may be running. */
        UNREACHABLE,
        /** Its program has completed its work, and it has no node. From the format level {@code COMPOSE} on. */
        DONE;

        /** Whether the instance is as it shall be. */
        public boolean isReadyOrDone() {
            return this == READY || this == DONE;
        }

        /** The word for people, e.g. {@code Ready}. */
        public String word() {
            return name().charAt(0) + name().substring(1).toLowerCase(java.util.Locale.ROOT);
        }
    }

    record LogText(InstanceKey instance, long nextOffset, String text) {}
}
