package io.lazuli.systemtest.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebPublisherProtocol;
import io.lazuli.spec.web.WebReport;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.Kill;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How often the catalog of web roles reaches the gateways of a cloud. */
@Tag(Area.WEB)
class CatalogTrafficTest {

    private static final String CATALOGS = "lazuli_gateway_catalogs_received_total ";
    private static final String BYTES = "lazuli_gateway_catalog_received_bytes_total ";

    private final AtomicInteger polls = new AtomicInteger();

    @Test
    void onlyAChangedCatalogTravelsAndRestartedActorsGetItAgain(@TempDir Path site) throws IOException {
        Files.writeString(site.resolve("index.html"), "hello");
        try (TestCloud cloud = TestCloud.start(3, "lazuli.fabric.resync-interval = 300 ms")) {
            countPolls(cloud.system("node-1"));
            awaitIdleRounds();
            long before = sum(cloud, CATALOGS);
            deploy(cloud, site, "shop");
            awaitIdleRounds();
            long deployed = sum(cloud, CATALOGS);
            // A stalled machine can make a gateway ask a second node.
            assertTrue(deployed - before >= 3 && deployed - before <= 6, "three gateways got " + (deployed - before));
            assertTrue(sum(cloud, BYTES) > deployed);

            cloud.command("scale", "shop", "web=3");
            awaitIdleRounds();
            assertEquals(deployed, sum(cloud, CATALOGS));

            // The feed fails on a report without a publisher, and is restarted.
            tell(cloud, "node-2", "/user/gateway/" + WebPublisherProtocol.FETCHING_GATEWAY_NAME,
                    new WebReport(null, new NodeId("node-2"), 1, WebCatalog.UNKNOWN, List.of()));
            Await.until("the new feed has fetched the catalog", () -> sum(cloud, CATALOGS) > deployed);
            awaitServed(cloud, "shop");
            // An agent is restarted when its publisher ends.
            cloud.nodeIds().forEach(node -> tell(cloud, node, "/user/*/publisher", Kill.getInstance()));
            awaitIdleRounds();
            awaitServed(cloud, "shop");
            deploy(cloud, site, "blog");
        }
    }

    private static void tell(TestCloud cloud, String node, String path, Object message) {
        Adapter.toClassic(cloud.system(node)).actorSelection(path).tell(message, null);
    }

    /** Registers a publisher that never answers. Each gateway polls it once a second. */
    private void countPolls(ActorSystem<?> system) {
        system.receptionist().tell(Receptionist.register(WebPublisherProtocol.SERVICE_KEY, system.systemActorOf(
                Behaviors.<WebPublisherProtocol.Command>receiveMessage(poll -> {
                    polls.incrementAndGet();
                    return Behaviors.same();
                }), "silent-publisher", Props.empty())));
    }

    private void awaitIdleRounds() {
        int wanted = polls.get() + 9;
        Await.until("the gateways have polled three times", () -> polls.get() >= wanted);
    }

    private static void deploy(TestCloud cloud, Path site, String name) {
        cloud.command("deploy", site.toString(), "--name", name);
        awaitServed(cloud, name);
    }

    private static void awaitServed(TestCloud cloud, String name) {
        for (String node : cloud.nodeIds()) {
            URI page = URI.create(cloud.gatewayEndpoint(node) + RoleNetwork.ROLES_PATH + name + "/web/");
            try (HttpClient client = HttpClient.newHttpClient()) {
                Await.until(node + " serves " + name, () -> client.sendAsync(HttpRequest.newBuilder(page).build(),
                        HttpResponse.BodyHandlers.ofString()).join().body().equals("hello"));
            }
        }
    }

    private static long sum(TestCloud cloud, String counter) {
        return cloud.nodeIds().stream().flatMap(node -> cloud.http(node, "GET", "/metrics", "").body().lines())
                .filter(line -> line.startsWith(counter))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(counter.length()))).sum();
    }
}
