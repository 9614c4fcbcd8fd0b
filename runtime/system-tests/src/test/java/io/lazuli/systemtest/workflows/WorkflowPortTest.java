package io.lazuli.systemtest.workflows;

import static io.lazuli.systemtest.workflows.RawHub.end;
import static io.lazuli.systemtest.workflows.RawHub.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.durabletask.DurableTaskClient;
import com.microsoft.durabletask.DurableTaskGrpcClientBuilder;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.TlsChannelCredentials;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The port of a cloud in production mode that requires TLS. */
@Tag(Area.WORKFLOWS)
class WorkflowPortTest {

    private static final String ACCOUNT = "shop";
    private static final Set<Right> ALL = EnumSet.allOf(Right.class);

    @TempDir
    static Path ca;

    @AutoClose
    private static TestCloud cloud;
    @AutoClose
    private static ServerSocket stranger;

    @BeforeAll
    static void start() throws IOException {
        stranger = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(WorkflowPortTest::hangUpOnAll);
        cloud = SecureClouds.start(ca, "lazuli.ports.shared-workflow = " + stranger.getLocalPort());
        cloud.command("account", "create", ACCOUNT);
        try (RawHub hub = connect("orders", token("", ALL, 0))) {
            hub.call("CreateTaskHub", Nothing.newBuilder());
        }
    }

    @Test
    void theJavaSdkWorksWithTlsAndAToken() throws IOException {
        ManagedChannel channel = secureChannel();
        try (DurableTaskClient client = new DurableTaskGrpcClientBuilder()
                .grpcChannel(Channels.toHub(channel, "Orders", token("orders", ALL, 0))).build()) {
            assertEquals("flow", client.getInstanceMetadata(client.scheduleNewOrchestrationInstance("flow"), false).getName());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aCallNeedsTlsAndATokenForItsHubWithItsRight() throws IOException {
        assertStartRefused(Code.UNAUTHENTICATED, "needs a bearer token", connect("orders", ""));
        assertStartRefused(Code.UNAUTHENTICATED, "none of this cloud", connect("orders",
                new AccessToken(ACCOUNT, "", ALL, 0).signedWith(SigningKey.ofBase64("k".repeat(64)))));
        assertStartRefused(Code.UNAUTHENTICATED, "has ended", connect("orders", token("", ALL, 1)));
        assertStartRefused(Code.PERMISSION_DENIED, "is for the hub other", connect("orders", token("other", ALL, 0)));
        assertStartRefused(Code.PERMISSION_DENIED, "lacks the right 'write'",
                connect("orders", token("", Set.of(Right.READ, Right.WORK), 0)));
        assertStartRefused(Code.NOT_FOUND, "has no hub 'other'", connect("other", token("", ALL, 0)));
        assertStartRefused(Code.PERMISSION_DENIED, "requires TLS",
                new RawHub(Channels.plain(cloud.workflowEndpoint("node-1")), "orders", token("", ALL, 0)));
    }

    @ParameterizedTest
    @CsvSource({"SignalEntity, WRITE", "CleanEntityStorage, WRITE", "GetEntity, READ", "QueryEntities, READ",
        "CompleteEntityTask, WORK", "AbandonTaskEntityWorkItem, WORK"})
    void aCallForEntitiesNeedsItsRight(String method, Right right) throws IOException {
        try (RawHub hub = connect("orders", token("", EnumSet.complementOf(EnumSet.of(right)), 0))) {
            assertEquals(Code.PERMISSION_DENIED, RawHub.refusal(() -> hub.call(method, Nothing.newBuilder())).getCode());
        }
    }

    @Test
    void aTokenAndItsWorkerEndWhenTheKeyIsRolledOrTheAccountIsDeleted() throws IOException {
        String token = token("", ALL, 0);
        String orphan = new AccessToken("leaving", "", ALL, 0).signedWith(SigningKey.ofBase64(keyOfNewAccount("leaving")));
        try (RawHub hub = connect("rolled", token); RawHub other = connect("left", orphan)) {
            other.call("CreateTaskHub", Nothing.newBuilder());
            RawHub.Worker left = other.work();
            other.start("one", "flow");
            left.next();
            hub.call("CreateTaskHub", Nothing.newBuilder());
            RawHub.Worker worker = hub.work();
            hub.start("one", "flow");
            hub.answer(worker.next(), end(""));

            cloud.command("account", "roll-key", ACCOUNT, "1");
            cloud.command("account", "delete", "leaving", "--no-wait");

            assertEquals(Code.UNAUTHENTICATED, worker.ended.join().getCode());
            assertEquals(Code.UNAUTHENTICATED, left.ended.join().getCode());
        }
        assertStartRefused(Code.UNAUTHENTICATED, "its account key was rolled", connect("rolled", token));
        assertStartRefused(Code.UNAUTHENTICATED, "none of this cloud", connect("left", orphan));
    }

    @Test
    void aPortThatAnotherProgramHasIsAWarning() {
        cloud.awaitStatus("the node warns", status -> status.findValues("warnings").toString()
                .contains("workflows are not served at 127.0.0.1:" + stranger.getLocalPort()));
    }

    private static void hangUpOnAll() {
        try {
            while (!stranger.isClosed()) {
                stranger.accept().close();
            }
        } catch (IOException e) {
            System.out.println("the other program has ended: " + e);
        }
    }

    private static String keyOfNewAccount(String account) {
        cloud.command("account", "create", account);
        return cloud.command("account", "keys", account, "--json").json().findValue("key1").asText();
    }

    private static String token(String hub, Set<Right> rights, long endMillis) {
        return new AccessToken(ACCOUNT, hub, rights, endMillis).signedWith(
                SigningKey.ofBase64(cloud.command("account", "keys", ACCOUNT, "--json").json().findValue("key1").asText()));
    }

    private static ManagedChannel secureChannel() throws IOException {
        return Grpc.newChannelBuilder(URI.create(cloud.workflowEndpoint("node-1")).getAuthority(),
                TlsChannelCredentials.newBuilder().trustManager(ca.resolve("ca.pem").toFile()).build()).build();
    }

    private static RawHub connect(String hub, String token) throws IOException {
        return new RawHub(secureChannel(), hub, token);
    }

    private static void assertStartRefused(Code code, String words, RawHub connection) {
        try (connection) {
            io.grpc.Status status = refusal(() -> connection.start("", "flow"));
            assertEquals(code, status.getCode(), status.toString());
            assertTrue(status.getDescription().contains(words), status.getDescription());
        }
    }
}
