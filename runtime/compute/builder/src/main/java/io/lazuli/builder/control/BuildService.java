package io.lazuli.builder.control;

import com.typesafe.config.Config;
import io.lazuli.api.build.ToolchainApi;
import io.lazuli.builder.toolchain.ToolchainCatalog;
import io.lazuli.builder.toolchain.ToolchainService;
import io.lazuli.builder.work.BuildExecutor;
import io.lazuli.builder.work.BuildLimits;
import io.lazuli.fabric.api.BuildResults;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.service.LocalAgent;
import io.lazuli.host.image.ImageSource;
import io.lazuli.image.pull.ImagePulls;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.packing.recipe.Language;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.UploadDirectory;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.storage.partition.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** Builds: their routes, their upkeep, and the runner of a compute node. It starts after the roles. */
public final class BuildService implements Service {

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public Descriptor describe() {
        return Descriptor.named("builds").storing(BuildRows.KIND).metering("role", Meter.INSTANCES);
    }

    @Override
    public void check(Config config) {
        QueueSettings.of(config);
        BuildLimits.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        Parts parts = new Parts(node, QueueSettings.of(node.config()), new BuildCatalog(node.rows(), node.clock()),
                new BuildSources(node.require(Partitions.Services.class).blobs()),
                new BuildLogStore(node.rows(), node.place().id().value()), new BuildRunners(node.system()),
                new ToolchainCatalog(node.documents(), node.require(Keyring.class)), node.require(FabricService.class),
                node.require(StoredProjects.class));
        parts.serve();
        parts.maintain();
        if (node.place().hasRole(MemberFacts.COMPUTE)) {
            parts.startRunner();
        }
    }

    private record Parts(ServiceContext node, QueueSettings settings, BuildCatalog catalog, BuildSources sources,
            BuildLogStore logs, BuildRunners runners, ToolchainCatalog toolchains, FabricService fabric,
            StoredProjects projects) {

        void serve() {
            BuildLookup lookup = new BuildLookup(catalog, node.require(Projects.class), node.require(PackageSource.class));
            node.provide(BuildResults.class,
                    (call, name, number, digest) -> BuildRoutes.inBackground(() -> lookup.resultFor(call, name, number, digest)));
            node.provide(ToolchainService.NodeVersions.class, this::nodeVersions);
            BuildOrders orders = new BuildOrders(catalog, fabric, projects, settings, sharing(),
                    node.require(ConfiguredAccounts.class).home().account(), node.clock());
            node.routes(new BuildRoutes(new CloudBuilds(catalog, lookup, orders,
                    new SourceIntake(catalog, sources, runners, toolchains, projects, node.formatLevel()), logs, runners,
                    node.formatLevel(), new ClusterMembers(node.system()), sharing(), node.machineClock()))::addTo);
        }

        private SharingProjects sharing() {
            return new SharingProjects(projects::read, fabric::holdings);
        }

        private CompletionStage<List<ToolchainApi.OnNode>> nodeVersions() {
            List<String> languages = Language.all().stream().map(Language::word).toList();
            return runners.offers(new BuildNeeds(Tenancy.DEFAULT, BuildNeeds.Method.NODE_TOOLCHAIN, languages))
                    .thenApply(offers -> offers.stream().filter(offer -> offer.problem().isEmpty())
                            .flatMap(offer -> languages.stream().map(language -> new ToolchainApi.OnNode(
                                    offer.node(), language, offer.versions().getOrDefault(language, List.of()))))
                            .filter(found -> !found.versions().isEmpty()).toList());
        }

        void maintain() {
            BuildRetention retention = new BuildRetention(catalog, sources, logs);
            node.provide(ProjectData.class, retention);
            node.provide(Departure.class, retention);
            node.repeat(new Periodic.OnLeader("build-retention", BuildRetention.INTERVAL, FormatLevel.BUILDS,
                    () -> retention.expire(node.clock().settledMillis() - settings.keepMillis())));
            BuildMonitor monitor = new BuildMonitor(catalog, runners::wake, fabric::nameState,
                    project -> projects.read().thenApply(table -> table.find(project).map(ProjectEntry::tenancy)),
                    settings.maxWaitMillis());
            node.repeat(new Periodic.OnLeader("build-monitor", BuildMonitor.INTERVAL, FormatLevel.BUILDS,
                    () -> monitor.run(node.machineClock().nanos()), monitor::resign));
            BuildHealth health = new BuildHealth(catalog, fabric::nameState, sharing(), node.clock());
            node.metrics("builds", samples -> health.sample(samples, node.leadsStore()));
            node.provide(Hooks.TroubleSource.class,
                    new Hooks.TroubleSource("builds", () -> BuildRoutes.inBackground(health::troubles)));
        }

        void startRunner() {
            String name = node.place().id().value();
            LocalAgent agent = node.require(LocalAgent.class);
            BuildExecutor executor = BuildExecutor.start(node);
            BuildMachine machine = new BuildMachine(name, settings.maxPerNode(), executor,
                    () -> Blocking.await(Asking.ask(agent.actor(), NodeAgentProtocol.Report::new, ASK_TIMEOUT, node.system())),
                    build -> execute(build, executor));
            ActorRef<BuildRunner.Command> runner = node.spawn(BuildRunner.create(new BuildRunner.Needs(
                    name, settings.maxPerNode(), sharing(), catalog, machine, node.machineClock())), "build-runner");
            node.onStop(StopStage.HAND_OVER, () -> !node.stopsByPlan() ? CompletableFuture.completedStage(null)
                    : Asking.ask(runner, BuildRunner.Leave::new, ASK_TIMEOUT, node.system()));
        }

        private BuildExecution execute(BuildRecord build, BuildExecutor executor) {
            BuildProducer producer = new BuildProducer(node.require(PackageSource.class), projects,
                    node.require(ImagePulls.class), node.require(ImageStore.class), node.require(ImageSource.class));
            BuildWork work = new BuildWork(catalog, sources, projects, node.require(SecretValues.class), toolchains, executor,
                    producer, node.require(UploadDirectory.class).path());
            Clock clock = node.machineClock();
            BuildMeter meter = new BuildMeter(build, executor.limits().memoryMib(), node.require(UsageSink.class), clock.nanos());
            return new BuildExecution(build, catalog, logs, () -> meter.count(clock.nanos()), work);
        }
    }
}
