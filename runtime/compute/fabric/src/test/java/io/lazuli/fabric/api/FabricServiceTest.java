package io.lazuli.fabric.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.Fabric;
import io.lazuli.fabric.SampleWorker;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService.LogText;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.controller.FakeAgent;
import io.lazuli.fabric.controller.MemoryPackages;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.Assign;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fabric as a node wires it, on a real cluster of one node with sharding and singleton, and a node agent that runs nothing. */
@Tag(Area.ROLES)
class FabricServiceTest {

    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String CONF = "roles { counter { class = \"" + SampleWorker.class.getName()
            + "\", kind = worker, instances = 2, required-settings = [queue] } }";

    @TempDir
    private static Path directory;

    private static ActorTestKit kit;
    private static ActorRef<NodeAgentProtocol.Command> agent;
    private static final MemoryPackages PACKAGES = new MemoryPackages();
    private static final NotedDisposals DISPOSALS = new NotedDisposals();
    private static final ScriptedDemand DEMAND = new ScriptedDemand();
    private static FabricService fabric;

    @BeforeAll
    static void start() {
        MemberFacts facts = new MemberFacts(new NodeId("node-1"), Set.of(MemberFacts.COMPUTE), Optional.empty(), Optional.empty(), "domain-1");
        Config config = ConfigFactory.parseMap(Map.of(
                        "pekko.actor.provider", "cluster",
                        "pekko.remote.artery.canonical.hostname", "127.0.0.1",
                        "pekko.remote.artery.canonical.port", 0,
                        "pekko.cluster.roles", List.copyOf(facts.toClusterRoles()),
                        "pekko.cluster.jmx.enabled", false,
                        "lazuli.fabric.request-timeout", "60s",
                        "lazuli.fabric.ask-timeout", "30s"))
                .withFallback(PersistenceTestKitPlugin.getInstance().config())
                .withFallback(PersistenceTestKitSnapshotPlugin.config())
                .withFallback(ConfigFactory.load());
        kit = ActorTestKit.create(config);
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        TestProbe<Assign> seen = kit.createTestProbe();
        agent = kit.spawn(FakeAgent.create(1, seen.getRef(), true, 0));
        agent.tell(new FakeAgent.LetStop());
        kit.system().receptionist().tell(Receptionist.register(NodeAgentProtocol.SERVICE_KEY, agent));
        fabric = Fabric.start(kit.system(), new Fabric.Needs(FabricSettings.of(config), PACKAGES, DISPOSALS, DEMAND,
                SecretValues.NONE, Clock.system(), Executors.newVirtualThreadPerTaskExecutor(), DEMAND, Optional.empty(),
                BlobFeeds.NONE, Optional.empty(),
                ImageAccess.UNCHECKED));
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aDeploymentLivesFromDeployToRemove() throws Exception {
        DeploymentInfo deployed = get(fabric.deploy("words", jar("words", CONF), Map.of("counter", 3), Map.of("counter", Map.of("queue", "lines"))));
        assertEquals(List.of(new RoleInfo("counter", RoleKind.WORKER, 3, 0)), deployed.roles());
        assertTrue(PACKAGES.stored.contains(deployed.packageDigest()));
        awaitReady("words", 3);
        assertEquals(List.of("words"), get(fabric.deployments()).stream().map(DeploymentInfo::name).toList());
        assertEquals(3, get(fabric.instances(Optional.of("words"))).size());

        assertRefused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS,
                fabric.deploy("words", jar("words", CONF), Map.of(), Map.of("counter", Map.of("queue", "lines"))));

        assertEquals(1, get(fabric.scale("words", Map.of("counter", 1))).roles().getFirst().instances());
        awaitReady("words", 1);
        get(fabric.restart(InstanceKey.parse("words/counter/0")));
        awaitReady("words", 1);
        assertEquals(new LogText(InstanceKey.parse("words/counter/0"), 15, "hello"), get(fabric.readLog(InstanceKey.parse("words/counter/0"), 10, 100)));
        assertRefused(FabricErrorCode.INSTANCE_NOT_FOUND, fabric.readLog(InstanceKey.parse("words/counter/1"), 0, 100));
        assertRefused(FabricErrorCode.INSTANCE_NOT_FOUND, fabric.restart(InstanceKey.parse("words/counter/1")));
        assertRefused(FabricErrorCode.ROLE_NOT_FOUND, fabric.scale("words", Map.of("web", 1)));

        get(fabric.remove("words", Disposal.DELETE));
        awaitGone("words");
        get(fabric.deploy("words", jar("words", CONF), Map.of(), Map.of("counter", Map.of("queue", "lines"))));
        awaitReady("words", 2);
        get(fabric.remove("words", Disposal.DELETE));
        awaitGone("words");
    }

    @Test
    void aRequestThatItsOtherAttemptOvertakesSucceedsAndThatOfSomebodyElseIsRefused() throws Exception {
        FormatLevels.of(kit.system()).learn(FormatLevel.UPDATES);
        UpdateService updates = fabric.updates();
        String digest = get(PACKAGES.store(jar("twice", CONF + "\n# twice")));
        Function<String, CompletionStage<UpdateService.Accepted>> deploy = id ->
                updates.deploy("twice", digest, UpdateService.IfExists.UPDATE, change(id, Map.of("counter.settings.queue", id)));
        CompletableFuture<Void> created = new CompletableFuture<>();
        CompletionStage<UpdateService.Accepted> repeated = heldUntil(created, () -> deploy.apply("mine"));
        CompletionStage<UpdateService.Accepted> foreign = heldUntil(created, () -> deploy.apply("theirs"));
        get(deploy.apply("mine"));
        created.complete(null);
        assertEquals(UpdateService.Effect.CREATED, get(repeated).effect());
        assertRefused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, foreign);

        awaitReady("twice", 2);
        CompletableFuture<Void> updated = new CompletableFuture<>();
        CompletionStage<UpdateService.Accepted> update = heldUntil(updated, () -> deploy.apply("next"));
        get(deploy.apply("next"));
        updated.complete(null);
        assertEquals(2, get(update).version());
        get(fabric.remove("twice", Disposal.DELETE));
        awaitGone("twice");
    }

    /** Returns when the request has read the deployment, and waits for its package. */
    private static <T> T heldUntil(CompletionStage<?> event, Supplier<T> request) {
        PACKAGES.delay.set(event);
        T answer = request.get();
        await(() -> assertEquals(null, PACKAGES.delay.get()));
        return answer;
    }

    @Test
    void whatWasSetByHandOutlivesUpdatesAndARollbackKeepsTheCounts() throws Exception {
        FormatLevels.of(kit.system()).learn(FormatLevel.UPDATES);
        UpdateService updates = fabric.updates();
        String first = get(fabric.deploy("hand", jar("hand", CONF + "\n# 1"), Map.of(), Map.of("counter", Map.of("queue", "a")))).packageDigest();
        get(fabric.scale("hand", Map.of("counter", 2)));
        String second = get(PACKAGES.store(jar("hand", "name = hand\n" + CONF.replace("instances = 2", "instances = 9, memory = 64M"))));
        assertEquals("hand", get(updates.nameOf(second)));
        assertEquals(List.of("counter.instances 2 2", "counter.memory 128 MiB 64 MiB", "counter.settings.queue a a", "package " + first + " " + second),
                differences("hand", second));
        assertRefused(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, updates.deploy("hand", second, UpdateService.IfExists.REFUSE, change("0", Map.of())));
        assertRefused(FabricErrorCode.VERSION_NOT_FOUND, updates.rollBack("hand", 0, change("0", Map.of())));

        awaitVersion("hand", updates.deploy("hand", second, UpdateService.IfExists.UPDATE, change("1", Map.of())), 2);
        awaitVersion("hand", updates.set("hand", change("2", Map.of("counter.settings.queue", "b"))), 3);
        get(fabric.scale("hand", Map.of("counter", 1)));
        awaitVersion("hand", updates.rollBack("hand", 0, change("3", Map.of())), 4);
        awaitVersion("hand", updates.rollBack("hand", 0, change("3", Map.of())), 4);
        assertEquals(List.of("counter.instances 1 1", "counter.settings.queue a a"), differences("hand", second));
        assertEquals(UpdateService.Effect.UNCHANGED, get(updates.set("hand", change("4", Map.of("counter.settings.queue", "a")))).effect());
        get(fabric.remove("hand", Disposal.DELETE));
        awaitGone("hand");
    }

    @Test
    void anUpdateBeginsBeforeItsPackageIsInspectedAndAFailedInspectionRefusesNothing() throws Exception {
        FormatLevels.of(kit.system()).learn(FormatLevel.UPDATES);
        get(fabric.deploy("types", jar("types", CONF + "\n# before"), Map.of(), Map.of("counter", Map.of("queue", "a"))));
        String next = get(PACKAGES.store(jar("types", CONF + "\n# after")));
        CompletableFuture<List<String>> inspection = new CompletableFuture<>();
        PACKAGES.inspections.put(next, inspection);

        CompletionStage<UpdateService.Accepted> accepted =
                fabric.updates().deploy("types", next, UpdateService.IfExists.UPDATE, change("1", Map.of()));
        await(() -> assertEquals(2, get(fabric.updates().history("types")).versions().size()));
        inspection.completeExceptionally(new IllegalStateException("the disk is on fire"));
        awaitVersion("types", accepted, 2);
        assertEquals(1, get(accepted).warnings().stream().filter(text -> text.contains("could not be compared")).count());
        get(fabric.remove("types", Disposal.DELETE));
        awaitGone("types");
    }

    @Test
    void aRuleReplacesAnEarlierCountAndYieldsToQuotasBudgetsAndLaterCounts() throws Exception {
        FormatLevels.of(kit.system()).learn(FormatLevel.SCALING);
        UpdateService updates = fabric.updates();
        get(fabric.deploy("auto", jar("auto", CONF), Map.of("counter", 3), Map.of("counter", Map.of("queue", "a"))));
        assertRefused(FabricErrorCode.INVALID_COUNT, updates.followRule("auto", "counter", change("0", Map.of())));
        awaitVersion("auto", updates.set("auto", change("1", Map.of("counter.keys.scale.min", "0",
                "counter.keys.scale.queue", "lines", "counter.keys.scale.shrink-after", "1 s"))), 2);
        awaitReady("auto", 0);
        try {
            DEMAND.quotas = new Quotas(3, 0);
            DEMAND.messages = 600;
            awaitReady("auto", 3);
            await(() -> assertEquals(List.of(Work.Obstacle.QUOTA), get(fabric.work()).stream()
                    .flatMap(work -> work.scalings().stream()).map(Work.Scaling::obstacle).toList()));
        } finally {
            DEMAND.quotas = Quotas.NONE;
        }
        get(fabric.setHeld("auto", true));
        awaitReady("auto", 0);
        get(fabric.setHeld("auto", false));
        awaitReady("auto", 6);
        assertEquals(RoleScaling.Mode.PAUSED,
                get(fabric.scale("auto", Map.of("counter", 1))).roles().getFirst().scaling().orElseThrow().mode());
        awaitReady("auto", 1);
        get(updates.followRule("auto", "counter", change("2", Map.of())));
        awaitReady("auto", 6);
        awaitVersion("auto", updates.rollBack("auto", 0, change("3", Map.of())), 3);
        assertEquals(List.of(new RoleInfo("counter", RoleKind.WORKER, 6, 6)), get(fabric.deployment("auto")).roles());
        get(fabric.remove("auto", Disposal.DELETE));
        awaitGone("auto");
    }

    private static UpdateService.Change change(String requestId, Map<String, String> values) {
        return new UpdateService.Change(requestId, new Overrides(values, true), Set.of(), false, new UpdatePolicy(0, 0, 0));
    }

    private static List<String> differences(String name, String digest) throws Exception {
        return get(fabric.updates().diff(name, digest, change("diff", Map.of()))).differences().stream()
                .map(one -> one.key() + " " + one.before().orElse("-") + " " + one.after().orElse("-")).toList();
    }

    private static void awaitVersion(String name, CompletionStage<UpdateService.Accepted> accepted, int version) throws Exception {
        assertEquals(version, get(accepted).version());
        await(() -> assertEquals(version, get(fabric.updates().history(name)).current()));
    }

    @Test
    void aNewListBeyondTheLimitsIsRefusedAlsoIfItHasNoEffectYet() throws Exception {
        FormatLevels.of(kit.system()).learn(FormatLevel.UPDATES);
        Path jar = jar("lists", CONF);
        get(fabric.deploy("lists", jar, Map.of("counter", 0), Map.of("counter", Map.of("queue", "q"))));
        UpdateService.Change change = change("long", Map.of("counter.keys.health-check", "off",
                "counter.keys.health-check.command", "[" + "x,".repeat(3_000) + "]"));
        String message = assertThrows(ExecutionException.class, () -> get(fabric.updates().set("lists", change))).getMessage();
        assertTrue(message.contains("more than 2000 values"), message);
        get(fabric.remove("lists", Disposal.DELETE));
        awaitGone("lists");
    }

    @Test
    void aWrongPackageIsRefusedAndNothingIsStored() throws Exception {
        Set<String> before = Set.copyOf(PACKAGES.stored);
        Path text = Files.writeString(directory.resolve("text.jar"), "this is no jar");
        assertRefused(FabricErrorCode.INVALID_PACKAGE, fabric.deploy("wrong", text, Map.of(), Map.of()));
        assertRefused(FabricErrorCode.INVALID_PACKAGE, fabric.deploy("wrong", jar("no-class", CONF.replace("SampleWorker", "Missing")), Map.of(), Map.of()));
        Path jar = jar("wrong", CONF);
        assertRefused(FabricErrorCode.INVALID_PACKAGE, fabric.deploy("wrong", jar, Map.of(), Map.of()));
        assertRefused(FabricErrorCode.INVALID_PACKAGE, fabric.deploy("wrong", jar, Map.of("web", 1), Map.of("counter", Map.of("queue", "q"))));
        assertRefused(FabricErrorCode.INVALID_COUNT, fabric.deploy("wrong", jar, Map.of("counter", 201), Map.of("counter", Map.of("queue", "q"))));
        assertRefused(FabricErrorCode.INVALID_PACKAGE,
                fabric.deploy("wrong", jar, Map.of(), Map.of("counter", Map.of("queue", "q".repeat(8_000), "other", "q".repeat(300)))));
        assertRefused(FabricErrorCode.INVALID_NAME, fabric.deploy("Wrong_Name", jar, Map.of(), Map.of()));
        // That of another test may go meanwhile.
        assertTrue(before.containsAll(PACKAGES.stored), PACKAGES.stored + ", before " + before);
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.deployment("wrong"));
    }

    @Test
    void aPackageStoreThatFailsLeavesTheNameFree() throws Exception {
        PACKAGES.broken = true;
        assertRefused(FabricErrorCode.UNAVAILABLE, fabric.deploy("late", jar("late", CONF), Map.of(), Map.of("counter", Map.of("queue", "q"))));
        PACKAGES.broken = false;
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.deployment("late"));
        get(fabric.deploy("late", jar("late", CONF + " # another package"), Map.of(), Map.of("counter", Map.of("queue", "q"))));
        get(fabric.remove("late", Disposal.DELETE));
        awaitGone("late");
    }

    @Test
    void whatDoesNotExistIsNotFound() throws Exception {
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.deployment("nothing"));
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.remove("nothing", Disposal.DELETE));
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.scale("nothing", Map.of("counter", 1)));
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.restart(InstanceKey.parse("nothing/counter/0")));
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.instances(Optional.of("nothing")));
        assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.readLog(InstanceKey.parse("nothing/counter/0"), 0, 100));
        assertRefused(FabricErrorCode.INVALID_NAME, fabric.deployment("-nothing"));
        assertThrows(IllegalArgumentException.class, () -> fabric.readLog(InstanceKey.parse("nothing/counter/0"), 0, 0));
    }

    private static void awaitReady(String name, int instances) {
        await(() -> {
            List<FabricService.InstanceInfo> found = get(fabric.instances(Optional.of(name)));
            assertEquals(instances, found.size());
            assertTrue(found.stream().allMatch(info -> info.phase() == InstancePhase.READY), found.toString());
            assertEquals(instances, get(fabric.deployment(name)).roles().getFirst().ready());
        });
    }

    private static void awaitGone(String name) {
        await(() -> {
            assertRefused(FabricErrorCode.DEPLOYMENT_NOT_FOUND, fabric.deployment(name));
            assertTrue(get(fabric.deployments()).stream().noneMatch(info -> info.name().equals(name)));
        });
    }

    private interface Check {
        void run() throws Exception;
    }

    private static void await(Check check) {
        kit.createTestProbe().awaitAssert(PATIENCE, () -> {
            try {
                check.run();
                return null;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void assertRefused(FabricErrorCode code, CompletionStage<?> stage) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> get(stage));
        assertEquals(code, assertInstanceOf(FabricException.class, failure.getCause()).code());
    }

    private static Path jar(String name, String conf) throws IOException {
        Path jar = directory.resolve(name + "-" + Math.abs(conf.hashCode()) + ".jar");
        String classFile = SampleWorker.class.getName().replace('.', '/') + ".class";
        try (OutputStream file = Files.newOutputStream(jar); ZipOutputStream zip = new ZipOutputStream(file);
                InputStream code = SampleWorker.class.getResourceAsStream("/" + classFile)) {
            put(zip, "META-INF/lazuli/service.conf", conf.getBytes(StandardCharsets.UTF_8));
            put(zip, classFile, code.readAllBytes());
        }
        return jar;
    }

    private static void put(ZipOutputStream zip, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
    }
}
