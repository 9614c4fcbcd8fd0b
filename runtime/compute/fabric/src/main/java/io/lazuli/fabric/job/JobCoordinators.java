package io.lazuli.fabric.job;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Readiness;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The controller's children for jobs, one {@link JobCoordinator} for each deployment. A part of the controller's actor. */
public final class JobCoordinators {

    private static final Duration MAX_TICK = Duration.ofSeconds(1);

    /**
     * The compute nodes as the controller of this epoch sees them.
     *
     * @param members all that the cluster has not declared dead
     * @param agents of those that are reachable
     * @param openNodes those that may get new runs
     * @param withoutSandbox those that cannot run code in a sandbox
     * @param withoutNetwork those that cannot give a sandbox its own network
     * @param grants where the runs that need memory or CPU may start
     * @param volumeSites where runs with volumes may start, by the instances that own these
     * @param readiness by the names of the deployments that have dependencies
     */
    public record Cloud(
            long epoch, Set<NodeId> members, Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents, List<NodeId> openNodes,
            Set<NodeId> withoutSandbox, Set<NodeId> withoutNetwork, Grants grants, Map<InstanceKey, VolumeSite> volumeSites,
            Map<NodeId, ImageSupport> images, Map<String, Readiness> readiness) {

        public Cloud(
                long epoch, Set<NodeId> members, Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents, List<NodeId> open,
                Set<NodeId> withoutSandbox, Set<NodeId> withoutNetwork, Grants grants, Map<InstanceKey, VolumeSite> sites) {
            this(epoch, members, agents, open, withoutSandbox, withoutNetwork, grants, sites, Map.of(), Map.of());
        }

        public Cloud(
                long epoch, Set<NodeId> members, Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents, List<NodeId> open,
                Set<NodeId> withoutSandbox) {
            this(epoch, members, agents, open, withoutSandbox, Set.of(), Grants.NONE, Map.of());
        }

        public Cloud(
                long epoch, Set<NodeId> members, Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents, List<NodeId> open) {
            this(epoch, members, agents, open, Set.of());
        }
    }

    /** A run that needs memory or CPU. @param node empty while it waits for one */
    public record Claim(
            InstanceKey run, Resources resources, Optional<NodeId> node, Optional<InstanceKey> volumeOwner, boolean migration,
            RoleOptions options) {

        public Claim(
                InstanceKey run, Resources resources, Optional<NodeId> node, Optional<InstanceKey> owner, boolean migration) {
            this(run, resources, node, owner, migration, RoleOptions.NONE);
        }
    }

    /**
     * The controller's answer to the waiting claims. Only the controller allocates capacity, so two coordinators never get the
     * same.
     *
     * @param nodes on which capacity is reserved for a run
     * @param refusals what is missing for the others
     */
    public record Grants(Map<InstanceKey, NodeId> nodes, Map<InstanceKey, String> refusals) {

        public static final Grants NONE = new Grants(Map.of(), Map.of());
    }

    /**
     * Notifies the controller of what a coordinator has persisted.
     *
     * @param revision of the deployment, as the coordinator has seen it
     * @param packages of the runs that have not ended
     * @param verdict for the deployment's entity, about its migrations; repeated until the update has moved on
     */
    public record Notice(
            String deployment, long revision, Set<String> packages, Optional<DeploymentRequest> verdict, List<Claim> claims) {}

    record Dependencies(Clock clock, Duration tick, RandomGenerator random, ActorRef<Notice> controller) {}

    /** @param stored holds null until the coordinator has replayed its journal */
    private record Child(
            ActorRef<JobCoordinator.Command> actor, AtomicReference<JobView> view, AtomicReference<JobCoordinatorState> stored) {}

    private final ActorContext<?> context;
    private final Dependencies dependencies;
    private final Map<String, Child> children = new HashMap<>();
    private final Map<String, Notice> notices = new HashMap<>();
    /** Null until the controller has settled, and when it has been replaced. */
    private Cloud cloud;

    /** What reaches {@code controller} is to be given to {@link #hear}. */
    public JobCoordinators(ActorContext<?> context, FabricSettings settings, Clock clock, ActorRef<Notice> controller) {
        this.context = context;
        Duration tick = Collections.min(List.of(MAX_TICK, settings.resyncInterval()));
        this.dependencies = new Dependencies(clock, tick, new Random(), controller);
    }

    /** Brings the coordinators up to date with all that the controller knows. */
    public void update(Cloud now, Collection<DeploymentState> deployments) {
        cloud = now.equals(cloud) ? cloud : now;
        Set<String> gone = new HashSet<>(children.keySet());
        for (DeploymentState deployment : deployments) {
            if (deployment.phase() != DeploymentState.Phase.ABSENT) {
                gone.remove(deployment.name());
                updated(deployment);
            }
        }
        gone.forEach(name -> context.stop(children.remove(name).actor()));
        notices.keySet().retainAll(children.keySet());
    }

    /** For a controller that has been replaced: stops all coordinators, and refuses requests. */
    public void close() {
        children.values().forEach(child -> context.stop(child.actor()));
        children.clear();
        cloud = null;
    }

    /** Passes a request to the coordinator of the deployment, or refuses it. */
    public void ask(DeploymentState deployment, JobRequest request, ActorRef<JobReply> replyTo) {
        if (cloud == null) {
            replyTo.tell(new JobReply.Refused(
                    FabricErrorCode.UNAVAILABLE, "the fabric controller is starting; try again in a moment"));
        } else if (deployment.phase() == DeploymentState.Phase.ABSENT) {
            replyTo.tell(new JobReply.Refused(
                    FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + deployment.name() + "'"));
        } else {
            updated(deployment).tell(new JobCoordinator.Ask(request, replyTo));
        }
    }

    /** Records the notice, and returns whether it differs from the previous one. */
    public boolean hear(Notice notice) {
        return !notice.equals(notices.put(notice.deployment(), notice));
    }

    /** For a deployment that is being removed: whether its runs have ended and its job state is empty. */
    public boolean isCleared(DeploymentState removing) {
        Notice notice = notices.get(removing.name());
        return notice != null && notice.revision() >= removing.revision() && notice.packages().isEmpty();
    }

    /** Adds the package digests of active runs. The result is empty until every coordinator has reported. */
    public Optional<Set<String>> withPackagesOfRuns(Set<String> digests) {
        Set<String> all = new HashSet<>(digests);
        notices.values().forEach(notice -> all.addAll(notice.packages()));
        return cloud != null && notices.keySet().containsAll(children.keySet()) ? Optional.of(all) : Optional.empty();
    }

    /**
     * Lists the work of deployments that have a problem or a queue, from memory. The result is empty until every coordinator
     * with a schedule has recovered its state.
     */
    public Optional<List<Work>> work(Collection<DeploymentState> deployments) {
        long nowMillis = dependencies.clock().epochMillis();
        List<Work> found = new ArrayList<>();
        for (DeploymentState deployment : deployments) {
            Optional<JobCoordinatorState> stored = Optional.ofNullable(children.get(deployment.name()))
                    .map(child -> child.stored().get());
            if (stored.isEmpty() && !deployment.scheduledJobs().isEmpty()) {
                return Optional.empty();
            }
            WorkReview.of(deployment, stored.orElse(JobCoordinatorState.EMPTY), nowMillis).ifPresent(found::add);
        }
        return Optional.of(found);
    }

    private ActorRef<JobCoordinator.Command> updated(DeploymentState deployment) {
        JobView view = new JobView(deployment, cloud);
        Child child = children.computeIfAbsent(deployment.name(), name -> {
            AtomicReference<JobView> shared = new AtomicReference<>(view);
            AtomicReference<JobCoordinatorState> stored = new AtomicReference<>();
            return new Child(
                    context.spawnAnonymous(JobCoordinator.create(shared::get, stored::set, dependencies)), shared, stored);
        });
        if (!view.equals(child.view().getAndSet(view))) {
            child.actor().tell(JobCoordinator.Wake.VIEW_CHANGED);
        }
        return child.actor();
    }
}
