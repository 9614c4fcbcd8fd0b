package io.lazuli.systemtest.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a command has ended, every gateway follows it. */
@Tag(Area.GATEWAY)
class TrafficCommandsTest {

    @AutoClose
    private final TestCloud cloud = TestCloud.start(2, "lazuli.store.max-groups = 1");

    @TempDir
    Path root;

    @Test
    void visitorsGoWhereTheCommandsSendThem() throws IOException {
        deploy("old", "--staged=false");
        assertTrue(cloud.run("traffic", "shop", "--staged=10").error().contains("has no staged version"));
        deploy("new", "--staged");
        shareAndCompare();
        closeAndSwap();
        restoreInMaintenance();
    }

    private void shareAndCompare() throws IOException {
        cloud.command("traffic", "shop", "--staged=10");
        assertVisit("shop", 9, "<p>new");
        assertVisit("shop", 10, "<p>old");
        assertVisit("shop", 99, "<p>old");
        JsonNode traffic = cloud.command("traffic", "shop", "--json").json();
        assertEquals(List.of(2, 4, 2), Stream.of("/gateways/following", "/recent/live/requests", "/recent/staged/requests")
                .map(path -> traffic.at(path).asInt()).toList());
        assertEquals(10, cloud.status().at("/traffic/0/stagedPercent").asInt());
        Await.until("the metrics have the share", () -> cloud.admin().metrics(cloud.adminEndpoint("node-1")).join().orElse("")
                .contains("lazuli_gateway_staged_ratio{deployment=\"shop\"} 0.1"));
    }

    private void closeAndSwap() throws IOException {
        cloud.command("maintenance", "shop", "on");
        assertVisit("shop", 0, "maintenance");
        assertVisit("staging-shop", 0, "<p>new");
        for (String command : List.of("ps", "status", "doctor")) {
            Output output = cloud.run(command);
            assertTrue(output.text().contains("shop is in maintenance"), output::toString);
        }
        Await.until("the audit log has it", () -> cloud.command("audit", "--json").text().contains("maintenance on"));
        assertTrue(cloud.command("swap", "shop", "--min-ready=0").text().contains("shop is in maintenance"));
        cloud.command("maintenance", "shop", "off");
        assertVisit("shop", 0, "<p>new");
        assertEquals(0, cloud.command("traffic", "shop", "--json").json().at("/recent/staged/requests").asInt(-1));
    }

    private void restoreInMaintenance() throws IOException {
        cloud.command("maintenance", "shop", "on");
        String backups = root.resolve("backups").toString();
        cloud.command("backup", backups);
        cloud.command("rm", "shop", "--purge");
        cloud.command("restore", backups, "--deployment", "shop");
        assertTrue(cloud.command("maintenance", "shop", "--json").json().path("maintenance").asBoolean());
        cloud.command("maintenance", "shop", "on");
        assertVisit("shop", 0, "maintenance");
    }

    private void deploy(String text, String option) throws IOException {
        Path site = Files.createDirectories(root.resolve("shop"));
        Files.writeString(site.resolve("index.html"), "<p>" + text);
        cloud.command("deploy", site.toString(), "--min-ready=0", option);
    }

    private void assertVisit(String site, int bucket, String expected) throws IOException {
        for (String node : cloud.nodeIds()) {
            URI gateway = URI.create(cloud.gatewayEndpoint(node));
            try (Socket socket = new Socket(gateway.getHost(), gateway.getPort())) {
                socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: " + site + ".localhost\r\nConnection: close\r\n"
                        + "Cookie: lazuli-traffic-shop=" + bucket + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
                String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(answer.contains(expected), answer);
            }
        }
    }
}
