package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A dead node whose volume has failed over. Its disk may still have the last writes. */
@Tag(Area.VOLUMES)
@EnabledOnOs(OS.LINUX)
class FormerHolderTest {

    @Test
    void itsRemovalWarnsAndAnEarlierLeaveIsStoppedBeforeItDeletes(@TempDir Path app) throws Exception {
        try (TestCloud cloud = TestCloud.start(3, "lazuli.store.max-groups = 1")) {
            Files.writeString(app.resolve("Procfile"), "work: sleep 600\n");
            cloud.command("deploy", app.toString(), "--name", "wiki", "--volume", "data,size=5MiB");
            String former = holder(cloud);
            cloud.kill(former);
            String admin = cloud.adminEndpoint(former.equals("node-1") ? "node-2" : "node-1");
            Await.until("it is stopped", () -> cloud.run("stop", "wiki", "--no-wait").status() == 0);
            Await.until("it has failed over", () -> cloud.run("volume", "failover", "wiki", "--yes").status() == 0);
            assertEquals(409, resume(admin, former, FormatLevel.ACCOUNTS));
            cloud.command("start", "wiki");
            Await.until("another node holds it", () -> holder(cloud).startsWith("node-"));

            Output removed = cloud.command("node", "remove", former, "--fewer-copies");

            assertTrue(removed.error().contains("only copy of writes to the volume wiki/work/0/data"), removed.toString());
            assertFalse(removed.text().contains("holds nothing"), removed.toString());
            assertEquals(409, resume(admin, former, FormatLevel.ACCOUNTS));
            assertNotEquals(409, resume(admin, former, FormatLevel.ATTRIBUTES));
            assertEquals(202, resume(admin, holder(cloud), FormatLevel.ACCOUNTS));
        }
    }

    private static String holder(TestCloud cloud) {
        return cloud.command("volume", "show", "wiki", "--json").json().at("/volume/node").asText();
    }

    /** Sends the request as a command line of that format level does, and returns the status. */
    private static int resume(String admin, String node, int level) throws IOException, InterruptedException {
        URI uri = URI.create(admin + "/api/v1/nodes/" + node + "/resume");
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(HttpRequest.newBuilder(uri).header(UpgradeApi.LEVEL_HEADER, Integer.toString(level))
                    .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString("{}")).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
