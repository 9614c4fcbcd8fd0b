package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.server.TunnelApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.connect.PortForwarder;
import io.lazuli.cli.connect.TunnelConnection;
import io.lazuli.net.listen.BlockingListeners;
import io.lazuli.net.listen.Listeners;
import io.lazuli.testsupport.TestSeed;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The local port of {@code lazuli connect}, in front of the real server. */
@Timeout(120)
class PortForwarderTest {

    private final Vertx vertx = Listeners.vertx();
    private final BlockingQueue<String> problems = new LinkedBlockingQueue<>();
    private ScriptedCloud cloud;
    private ServerSocketChannel listener;
    private FutureTask<Void> forwarding;

    @BeforeEach
    void start(@TempDir Path uploads) throws IOException {
        cloud = new ScriptedCloud(vertx, uploads);
        listener = BlockingListeners.tcp(new InetSocketAddress("127.0.0.1", 0), 1);
    }

    @AfterEach
    void stop() throws IOException {
        listener.close();
        cloud.close();
        vertx.close().await();
    }

    @Test
    void allBytesComeBackAfterTheClientHasEndedItsOutput() throws IOException {
        byte[] bytes = new byte[8 << 20];
        new Random(TestSeed.get()).nextBytes(bytes);
        try (Socket client = connect("echo", ScriptedCloud.TOKEN)) {
            client.getOutputStream().write(bytes);
            client.shutdownOutput();
            assertArrayEquals(bytes, client.getInputStream().readAllBytes());
        }
        assertEquals(List.of(), List.copyOf(problems));
    }

    @Test
    void aFailureResetsItsConnectionAndIsExplained() throws Exception {
        try (Socket client = connect("dead", ScriptedCloud.TOKEN)) {
            assertThrows(SocketException.class, () -> client.getInputStream().read());
        }
        assertEquals("no instance is Ready", problems.take());
        assertFalse(forwarding.isDone());
    }

    @Test
    void aRefusedTokenEndsTheCommand() throws IOException {
        connect("echo", "not-the-token").close();
        Throwable failure = assertThrows(ExecutionException.class, forwarding::get).getCause();
        assertEquals(401, assertInstanceOf(AdminException.class, failure).status());
    }

    private Socket connect(String port, String token) throws IOException {
        Socket client = new Socket("127.0.0.1", listener.socket().getLocalPort());
        client.setSoTimeout(60_000);
        AdminClient admin = new AdminClient(List.of("http://127.0.0.1:" + cloud.api.port()), Optional.of(token), "the test");
        TunnelApi.OfPort target = new TunnelApi.OfPort("shop", "cache", port, null);
        forwarding = new FutureTask<>(() -> {
            new PortForwarder(listener, () -> TunnelConnection.open(admin, target), problems::add).run();
            return null;
        });
        Thread.startVirtualThread(forwarding);
        return client;
    }
}
