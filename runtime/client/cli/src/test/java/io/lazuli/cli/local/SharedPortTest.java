package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedPortTest {

    @Test
    void nodesOfTheCloudAreNoStrangers() throws IOException {
        assertEquals(Optional.empty(), stranger("11 node-1\n", "12 node-2\n"));
    }

    @Test
    void aStrangerIsFoundBesideTheNodes() throws IOException {
        assertEquals(Optional.of("a node of another cloud (process 99)"), stranger("11 node-1", "12 node-2", "99 node-1"));
        assertEquals(Optional.of("another program"), stranger("11 node-1", "<html>It works</html>"));
    }

    @Test
    void aConfigurationWithoutTheKeySharesTheFirstNodesPort(@TempDir Path cloud) throws IOException {
        Path directory = Files.createDirectory(cloud.resolve("node-3"));
        Files.writeString(directory.resolve(NodeConf.FILE), "lazuli.ports { queue = 11201, gateway = 11288 }");
        assertEquals(11_088, NodeConf.read(directory).sharedGatewayPort());
        Files.writeString(Files.createDirectory(cloud.resolve("node-1")).resolve(NodeConf.FILE), "lazuli.ports.gateway = 8088");
        assertEquals(8_088, NodeConf.read(directory).sharedGatewayPort());
    }

    /** @param answers of the listeners, which take turns */
    private static Optional<String> stranger(String... answers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicInteger asked = new AtomicInteger();
        server.createContext("/", exchange -> {
            byte[] body = answers[asked.getAndIncrement() % answers.length].getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            return SharedPort.stranger(server.getAddress().getHostString(), server.getAddress().getPort(), Set.of(11L, 12L));
        } finally {
            server.stop(0);
        }
    }
}
