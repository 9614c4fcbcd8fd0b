package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One image with two HTTP servers. Its only instance runs on one of two nodes, and both gateways are asked. */
@Tag(Area.COMPOSE)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.BUSYBOX,
        Prerequisite.RUNC})
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ImageEndpointsIT {

    private static final int NODES = 2;
    private static final String SERVICE_CONF = """
            name = shop
            roles.store {
              kind = web, image = "./store.tar", port = 9000, routes = ["/"]
              endpoints.console { port = %d, routes = ["/admin"] }
              endpoints.api { port = 9000 }
            }
            """;

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-endpoints", "");
        machine.lazuli("up --nodes " + NODES + " --timeout 300");
    }

    @Test
    void eachEndpointHasAddressesOfItsOwnAtEveryNodeAndKeepsItsRouteOverADeploy() throws IOException {
        String said = deploy(9001);

        assertTrue(said.contains("console: http://console-shop.localhost:10088/"), said);
        assertServes("shop.localhost", "", "api");
        assertServes("api-shop.localhost", "", "api");
        assertServes("console-shop.localhost", "", "console");
        assertServes("shop.localhost", "admin/", "admin");
        assertServes("127.0.0.1", ".lazuli/roles/shop/console/", "console");

        machine.lazuli("set shop console.routes=console.example.org");
        deploy(9002);

        assertServes("console.example.org", "", "console");
        JsonNode role = ApiJson.tree(machine.lazuli("deploy " + machine.folder("shop") + " --json")).at("/roles/0");
        assertEquals("[\"/\"]", role.get("routes").toString());
        assertEquals(9002, role.at("/endpoints/1/port").asInt());
        assertEquals("[\"console.example.org\"]", role.at("/endpoints/1/routes").toString());
    }

    /** The console listens only on loopback. */
    private static String deploy(int consolePort) throws IOException {
        Path folder = machine.folder("shop");
        TestImage.busybox("sh", "httpd").layer(new TestTar().file("api/index.html", "api").file("console/index.html", "console")
                        .file("console/admin/index.html", "admin"))
                .command("/bin/sh", "-c", "httpd -p 127.0.0.1:" + consolePort + " -h /console; trap exit TERM; "
                        + "httpd -f -p 9000 -h /api & wait").writeArchive(folder.resolve("store.tar"));
        Files.writeString(folder.resolve("service.conf"), SERVICE_CONF.formatted(consolePort));
        return machine.lazuli("deploy " + folder + " --min-ready 0");
    }

    private static void assertServes(String host, String path, String page) {
        for (int node = 0; node < NODES; node++) {
            String url = "127.0.0.1:10" + node + "88/" + path;
            Await.until(host + " has the page " + page + " at " + url,
                    () -> machine.run("curl", "-sS", "-H", "Host: " + host, url).equals(page));
        }
    }
}
