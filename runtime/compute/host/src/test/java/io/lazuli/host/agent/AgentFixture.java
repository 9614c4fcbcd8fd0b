package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.host.HostSettings;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol.Assign;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LogPage;
import io.lazuli.spec.agent.NodeAgentProtocol.ReadLog;
import io.lazuli.spec.agent.NodeAgentProtocol.Report;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.packages.PackageFetcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a node agent of its own. */
abstract class AgentFixture {

    static final Duration PATIENCE = Duration.ofSeconds(120);
    static final long NEVER_MILLIS = 3_600_000;

    /** Not removed after each test: what a killed role host's last words are written to must not be in anybody's way. */
    Path directory;

    final Config config = ConfigFactory.parseString("""
            lazuli.host {
              report-delay = 1 ms
              disk-check-interval = 20 ms
              restart { min-backoff = 20 ms, max-backoff = 100 ms, failed-after = 3 }
              health { interval = 50 ms, timeout = 1 m, unhealthy-after = 100 ms, recycle-after = 1 h }
              interrupt-after = 100 ms
              role-host { heartbeat-interval = 200 ms, heartbeat-timeout = 2 minutes }
            }
            """).withFallback(ConfigFactory.load());
    final ActorTestKit kit = ActorTestKit.create(config);
    final TestProbe<NodeReport> reports = kit.createTestProbe();
    final AtomicInteger fetches = new AtomicInteger();
    ActorRef<Command> agent;

    @BeforeEach
    void start() throws IOException {
        start(config);
    }

    /** The one package that the node can fetch. */
    abstract Path jar();

    abstract String digest();

    DiskNeeds disk() {
        return DiskNeeds.unlimited();
    }

    InstanceVolumes volumes() {
        return InstanceVolumes.NONE;
    }

    SandboxNetworks networks() {
        return SandboxNetworks.NONE;
    }

    Optional<ImageSource> images() {
        return Optional.empty();
    }

    NodeServices services() {
        return NodeServices.NONE;
    }

    ProjectResources projectResources() {
        return ProjectResources.NONE;
    }

    static String digestOf(Path jar) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
    }

    void restartWith(String setting) throws IOException {
        kit.stop(agent);
        start(ConfigFactory.parseString("lazuli.host." + setting).withFallback(config));
    }

    private void start(Config config) throws IOException {
        directory = Files.createTempDirectory(Files.createDirectories(Path.of("target/node-agents")), "node");
        agent = kit.spawn(NodeAgent.create(
            HostSettings.of(config), new NodeId("node-1"), "rack-1", directory, new OneJar(), new StorageAccess(
                    "connection string", List.of(URI.create("http://127.0.0.1:1/account")), "account",
                    Base64.getEncoder().encodeToString(new byte[32])),
            new RoleNetwork("127.0.0.1", URI.create("http://127.0.0.1:1")), services(), spec -> () -> { }, disk(),
            projectResources(), networks(), volumes(), images()));
    }

    @AfterEach
    void noRoleHostSurvivesItsNode() {
        kit.shutdownTestKit();
        ProcessHandle.current().children().forEach(child -> awaitDeath(child.pid()));
    }

    void assign(long epoch, InstanceSpec... specs) {
        agent.tell(new Assign(epoch, List.of(specs), List.of(), reports.getRef()));
    }

    InstanceStatus await(String key, Predicate<InstanceStatus> wanted) {
        NodeReport report = awaitReport(any -> status(any, key).filter(wanted).isPresent());
        return status(report, key).orElseThrow();
    }

    void awaitGone(String key) {
        awaitReport(report -> status(report, key).isEmpty());
    }

    /** The agent reports every change to its subscribers. */
    NodeReport awaitReport(Predicate<NodeReport> wanted) {
        TestProbe<NodeReport> probe = kit.createTestProbe();
        agent.tell(new Report(probe.getRef()));
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        NodeReport report = probe.receiveMessage(PATIENCE);
        while (!wanted.test(report)) {
            assertTrue(System.nanoTime() - deadlineNanos < 0, "The wanted report did not come. The last one was " + report);
            report = probe.receiveMessage(PATIENCE);
        }
        probe.stop();
        return report;
    }

    static Optional<InstanceStatus> status(NodeReport report, String key) {
        return report.instances().stream().filter(status -> status.key().toString().equals(key)).findFirst();
    }

    void awaitLog(String key, Predicate<String> wanted) {
        TestProbe<LogPage> probe = kit.createTestProbe();
        probe.awaitAssert(PATIENCE, () -> {
            agent.tell(new ReadLog(InstanceKey.parse(key), 0, 1 << 20, probe.getRef()));
            String text = probe.receiveMessage(PATIENCE).text();
            assertTrue(wanted.test(text), text);
            return null;
        });
    }

    static boolean awaitDeath(long pid) {
        return ProcessHandle.of(pid)
                .map(process -> process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).thenApply(dead -> true).join())
                .orElse(true);
    }

    private final class OneJar implements PackageFetcher {

        @Override
        public CompletionStage<Path> fetch(String wanted) {
            fetches.incrementAndGet();
            return wanted.equals(digest())
                    ? CompletableFuture.completedFuture(jar())
                    : CompletableFuture.failedFuture(new IOException("no package " + wanted));
        }
    }
}
