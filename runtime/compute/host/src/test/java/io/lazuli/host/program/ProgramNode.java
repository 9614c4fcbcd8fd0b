package io.lazuli.host.program;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.host.HostSettings;
import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.packages.PackageFetcher;
import io.lazuli.spec.role.RoleManifest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;

/** A real node agent that runs one instance of the first role of a package. */
final class ProgramNode implements AutoCloseable {

    private static final InstanceKey KEY = InstanceKey.parse("shop/web/0");

    private final Config config = RoleEnvironment.resolve(ConfigFactory.parseString("""
            lazuli.host { restart.min-backoff = 20 ms, environment.inherit = [HANDED_ON] }
            lazuli.backup { passphrase = ${?PHRASE}, account-key = ${?HANDED_ON} }
            """).withFallback(ConfigFactory.load()));
    private final ActorTestKit kit = ActorTestKit.create(config);
    private final TestProbe<NodeReport> reports = kit.createTestProbe();
    private final ActorRef<NodeAgentProtocol.Command> agent;

    ProgramNode(Path jar, Map<String, String> settings) throws Exception {
        agent = kit.spawn(NodeAgent.create(
                HostSettings.of(config), new NodeId("node-1"), "rack-1", jar.resolveSibling("node"), new OnePackage(jar),
                Programs.STORAGE, new RoleNetwork(Programs.HOST, URI.create("http://127.0.0.1:1")), NodeServices.NONE));
        RoleManifest role = RolePackage.read(jar).deployedWith(Map.of(), Map.of("web", settings)).roles().getFirst();
        String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
        assign(new InstanceSpec(
                KEY, 1, digest, role.kind(), role.roleClass(), role.isolation(), role.settings(), role.stopTimeoutMillis(),
                role.memoryMib(), role.options()));
    }

    /** Runs the package until its input ends, and prints the port when the instance is Ready. */
    public static void main(String[] arguments) throws Exception {
        try (ProgramNode node = new ProgramNode(Path.of(arguments[0]), Map.of())) {
            System.out.println("port " + node.awaitReady(0).port());
            System.in.readAllBytes();
        }
    }

    /** Starts {@link #main} with further variables. */
    static Process inOwnProcess(Path jar, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Xmx128m",
                "-cp", System.getProperty("java.class.path"), ProgramNode.class.getName(), jar.toString());
        builder.environment().putAll(variables);
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Waits until the instance of such a process is Ready. */
    static int portOf(Process node) {
        return Integer.parseInt(node.inputReader(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("port "))
                .findFirst().orElseThrow().substring("port ".length()));
    }

    void assign(InstanceSpec... instances) {
        agent.tell(new NodeAgentProtocol.Assign(1, List.of(instances), List.of(), reports.getRef()));
    }

    InstanceStatus awaitReady(int restarts) {
        agent.tell(new NodeAgentProtocol.Report(reports.getRef()));
        while (true) {
            for (InstanceStatus status : reports.receiveMessage(Programs.PATIENCE).instances()) {
                assertNotEquals(InstanceState.FAILED, status.state(), status.lastError());
                if (status.state() == InstanceState.READY && status.restartCount() >= restarts) {
                    return status;
                }
            }
        }
    }

    TestProbe<?> probe() {
        return reports;
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }

    private record OnePackage(Path jar) implements PackageFetcher {

        @Override
        public CompletionStage<Path> fetch(String digest) {
            return CompletableFuture.completedFuture(jar);
        }
    }
}
