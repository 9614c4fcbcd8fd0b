package io.lazuli.fabric.job;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.NotedDisposals;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.controller.ComputeMember;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.controller.MemoryPackages;
import io.lazuli.fabric.controller.VolumeRecords;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.scaler.IdleScaler;
import io.lazuli.host.HostSettings;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.link.NodeServices;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.JournalOperation;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.ProcessingPolicy;
import org.apache.pekko.persistence.testkit.ProcessingResult;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.WriteEvents;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A real controller, deployment and node agents in one JVM, with a journal in memory and a clock that the test moves. */
abstract class JobCloud {

    static final String NAME = "shop";
    static final Duration PATIENCE = Duration.ofSeconds(120);

    private final Config config = ConfigFactory.parseString("lazuli.fabric { resync-interval = 100ms, plan-delay = 1ms }")
            .withFallback(ConfigFactory.parseString("lazuli.host.room { memory = 100 MiB, cgroups = off }"))
            .withFallback(PersistenceTestKitPlugin.getInstance().config())
            .withFallback(PersistenceTestKitSnapshotPlugin.config()).withFallback(ConfigFactory.load());
    private final ActorTestKit kit = ActorTestKit.create(config);
    private final FabricAsking asking = new FabricAsking(kit.system(), PATIENCE);
    private final Map<NodeId, ComputeMember> members = new ConcurrentHashMap<>();
    private volatile ActorRef<Controller.Command> controller;
    private int nodes;
    private Path directory;
    private String digest;

    final MemoryPackages packages = new MemoryPackages();
    final ManualClock clock = new ManualClock(millis("2026-03-27T12:00Z"));
    final JobService jobs = new ClusterJobService(asking, Duration.ofSeconds(1), () -> FormatLevel.UPDATES, (name, request) ->
            asking.ask(controller, replyTo -> new Controller.AskJobs(name, request, replyTo), Duration.ofMillis(500)));
    private final ActorRef<Deployment.Command> deployment = kit.spawn(Deployment.create(NAME, 10, clock));

    /** The directory is not removed, because processes that are being killed may still write there. */
    @BeforeEach
    void start() throws Exception {
        directory = Files.createTempDirectory(Files.createDirectories(Path.of("target/job-clouds")), "cloud").toAbsolutePath();
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file("package")))) {
            zip.putNextEntry(new ZipEntry("empty"));
        }
        digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file("package"))));
        packages.stored.add(digest);
        Files.createFile(file("starts"));
        startController();
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    static long millis(String time) {
        return OffsetDateTime.parse(time).toInstant().toEpochMilli();
    }

    /** A script that notes its start, waits while the file {@code hold} exists, and ends with these commands. */
    RoleSpec job(String name, int beforeUpdate, JobOptions options, String end) {
        String script =
                "cd \"$DIR\"; echo $LAZULI_INSTANCE_ID >> starts; echo begun; while [ -e hold ]; do sleep 1; done; " + end;
        return new RoleSpec(name, RoleKind.JOB, "", Isolation.PROCESS, 16, 60_000, Map.of("DIR", directory.toString()), 0,
                new RoleOptions(List.of("sh", "-c", script), "", 0, 0, List.of(), true, 0, beforeUpdate, options));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    void startController() {
        controller = kit.spawn(Controller.create(FabricSettings.of(config), clock, name -> deployment,
                listener -> Behaviors.ignore(), packages, new NotedDisposals(), self -> IdleScaler.SURROUNDINGS,
                BlobFeeds.NONE, VolumeRecords.NONE));
        tellMembers();
    }

    void killController() {
        kit.stop(controller, PATIENCE);
    }

    /** Decides about each write of the job coordinator while the coordinator waits for it. */
    void onEachWrite(Supplier<ProcessingResult> outcome) {
        ProcessingPolicy<JournalOperation> policy = (id, operation) ->
                id.startsWith("jobs") && operation instanceof WriteEvents ? outcome.get() : ProcessingSuccess.getInstance();
        PersistenceTestKit.create(kit.system()).withPolicy(policy);
    }

    NodeId addNode() throws IOException {
        NodeId node = Samples.node(++nodes);
        Path copy = Files.copy(file("package"), file(node.value() + ".jar"));
        URI unused = URI.create("http://127.0.0.1:1");
        ActorRef<NodeAgentProtocol.Command> agent = kit.spawn(NodeAgent.create(
                HostSettings.of(config), node, "rack", file(node.value()), wanted -> CompletableFuture.completedStage(copy),
                new StorageAccess("", List.of(unused), "account", "A".repeat(32)), new RoleNetwork("127.0.0.1", unused),
                NodeServices.NONE));
        members.put(node, new ComputeMember(node, "rack", Presence.AVAILABLE, Optional.of(agent)));
        tellMembers();
        return node;
    }

    /** The controller takes it for alive until {@link #removeNode}. */
    void killNode(NodeId node) {
        kit.stop(members.get(node).agent().orElseThrow(), PATIENCE);
    }

    void removeNode(NodeId node) {
        members.remove(node);
        tellMembers();
    }

    void drain(NodeId node) {
        askController(ControllerReply.Acknowledged.class, replyTo -> new Controller.SetDrained(node, true, replyTo));
    }

    private void tellMembers() {
        controller.tell(new Controller.MembersChanged(List.copyOf(members.values())));
    }

    void deploy(RoleSpec... roles) {
        askController(ControllerReply.Registered.class, replyTo -> new Controller.Register(NAME, digest, replyTo));
        ask(new DeploymentRequest.Deploy("deploy", digest, List.of(roles)));
        await(() -> get(jobs.list(NAME)), any -> true);
    }

    private void askController(Class<?> wanted, Function<ActorRef<ControllerReply>, Controller.Command> question) {
        await(() -> get(asking.ask(controller, question, PATIENCE)), wanted::isInstance);
    }

    DeploymentState ask(DeploymentRequest request) {
        CompletionStage<DeploymentReply> reply =
                asking.ask(deployment, replyTo -> new Deployment.Ask(request, replyTo), PATIENCE);
        return ((DeploymentReply.Done) get(reply)).state();
    }

    DeploymentState awaitDeployment(Predicate<DeploymentState> wanted) {
        return await(() -> ask(new DeploymentRequest.Get()), wanted);
    }

    List<RunInfo> runs() {
        return get(jobs.list(NAME)).runs();
    }

    RunInfo awaitRun(int number, RunResult.State state) {
        return await(() -> runs().get(number - 1), run -> run.result().state() == state);
    }

    void awaitLog(String role, int number, String text) {
        await(() -> get(jobs.read(NAME, role, number, 0)).text(), log -> log.contains(text));
    }

    <T> T await(Supplier<T> look, Predicate<T> wanted) {
        return kit.createTestProbe().awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
            T seen = look.get();
            assertTrue(wanted.test(seen), seen::toString);
            return seen;
        });
    }

    static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
