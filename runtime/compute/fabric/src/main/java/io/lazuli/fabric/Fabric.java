package io.lazuli.fabric;

import io.lazuli.fabric.api.Backlogs;
import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.MemberWatch;
import io.lazuli.fabric.controller.VolumeRecords;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.project.ProjectRegistry;
import io.lazuli.fabric.scaler.Scaler;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeLookup;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.service.databases.DatabaseBindings;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.packages.PackageSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.HashCodeMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** Wires the fabric into a node. To be started on every node, after the journal works and the node has joined a cluster. */
public final class Fabric {

    private static final Duration CONTROLLER_RESTART_MIN = Duration.ofMillis(500);
    private static final Duration CONTROLLER_RESTART_MAX = Duration.ofSeconds(10);
    private static final double CONTROLLER_RESTART_JITTER = 0.2;

    /** @param blocking runs the checks of packages, one each, and may block */
    public record Needs(FabricSettings settings, PackageSource packages, StoredState storedState, ProjectRegistry projects,
            SecretValues secrets, Clock clock, Executor blocking, Backlogs backlogs, Optional<DatabaseBindings> databases,
            BlobFeeds blobFeeds, Optional<VolumeCatalog> volumes, ImageAccess images) {}

    /** Starts a fabric that has only the default project, and no secrets. */
    public static FabricService start(
            ActorSystem<?> system, FabricSettings settings, PackageSource packages, StoredState storedState, Clock clock, Executor blocking) {
        return start(system, new Needs(
                settings, packages, storedState, ProjectRegistry.NONE, SecretValues.NONE, clock, blocking, Backlogs.NONE,
                Optional.empty(), BlobFeeds.NONE, Optional.empty(), ImageAccess.UNCHECKED));
    }

    /** Starts this node's share of the deployments' entities and of the controller, which both live as long as the system. */
    public static FabricService start(ActorSystem<?> system, Needs needs) {
        FabricSettings settings = needs.settings();
        PackageSource packages = needs.packages();
        StoredState storedState = needs.storedState();
        Clock clock = needs.clock();
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(Deployment.TYPE_KEY, entity -> Deployment.create(entity.getEntityId(), settings.maxInstancesPerRole(), clock))
                .withMessageExtractor(new HashCodeMessageExtractor<>(settings.shards())));
        Function<String, RecipientRef<Deployment.Command>> deployments = name -> sharding.entityRefFor(Deployment.TYPE_KEY, name);
        Function<ActorRef<Controller.Command>, FabricActors> actors = controller -> new FabricActors(
                new FabricAsking(system, settings.requestTimeout()), FormatLevels.of(system), settings, controller, deployments,
                needs.projects(), storedState, new VolumeLookup(needs.volumes(), needs.blocking()), Requester.CLOUD);
        Function<ActorRef<Controller.Command>, Scaler.Surroundings> scaler = controller -> new Scaler.Surroundings(
                needs.backlogs(), NodeUses.of(system)::read, new AdmittedCounts(actors.apply(controller))::change);
        ActorRef<Controller.Command> controller = ClusterSingleton.get(system).init(SingletonActor.of(
                Behaviors.supervise(Controller.create(settings, clock, deployments, MemberWatch::create, packages, storedState,
                        scaler, needs.blobFeeds(), new VolumeRecords(needs.volumes(), needs.blocking()))).onFailure(
                        SupervisorStrategy.restartWithBackoff(CONTROLLER_RESTART_MIN, CONTROLLER_RESTART_MAX, CONTROLLER_RESTART_JITTER)),
                "fabric-controller"));
        return new ClusterFabricService(system, needs, actors.apply(controller));
    }

    private Fabric() {}
}
