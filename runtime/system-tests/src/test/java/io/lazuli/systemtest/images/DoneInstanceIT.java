package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Images with {@code restart = on-failure} on a node of a plain {@code up}. A seed counts its runs on a shared volume. */
@Tag(Area.COMPOSE)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.CURL, Prerequisite.BUSYBOX, Prerequisite.RUNC,
        Prerequisite.BUBBLEWRAP})
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DoneInstanceIT {

    /** The web role exits with 0 at SIGTERM, as most servers do. */
    private static final String SERVICE_CONF = """
            roles.web {
              kind = web, image = "./box.tar", port = 8000, restart = on-failure
              command = [sh, -c, "trap 'exit 0' TERM; httpd -f -p 8000 -h /data & wait"]
              volumes.data { path = /data, shared = true }
              settings.EDITION = %d
            }
            roles.seed {
              kind = worker, image = "./box.tar", restart = on-failure, depends-on = [web]
              command = [sh, -c, "echo -n x >> /data/runs; echo SEEDED"]
              volumes.data { path = /data, shared = true }
            }
            """;

    @AutoClose
    private SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @Test
    void aSeedRunsOnceForEachDeployAndAServerComesBack() throws IOException {
        machine = new SealedMachine("lazuli-done", "");
        TestImage.busybox("sh", "httpd").writeArchive(machine.folder("shop").resolve("box.tar"), "box:1");
        machine.lazuli("up --timeout 300");

        deploy(1);
        assertDoneAfter("x");
        assertTrue(machine.lazuli("logs shop").contains("SEEDED"));

        deploy(2);
        assertDoneAfter("xx");

        machine.lazuli("set shop web.OTHER=1");
        assertDoneAfter("xx");

        endNode("-KILL " + machine.pidOf("node-1"));
        assertDoneAfter("xx");

        // A machine that shuts down signals all processes at once.
        endNode("-TERM " + machine.run("pgrep", "-f", "^sh -c trap") + " " + machine.pidOf("node-1"));
        assertDoneAfter("xx");

        machine.lazuli("restart shop/seed");
        assertDoneAfter("xxx");
    }

    private void deploy(int edition) throws IOException {
        Path folder = machine.folder("shop");
        Files.writeString(folder.resolve("service.conf"), SERVICE_CONF.formatted(edition));
        machine.lazuli("deploy " + folder + " --name shop");
    }

    private void endNode(String signalAndPids) throws IOException {
        String node = machine.pidOf("node-1");
        machine.run(("kill " + signalAndPids).split(" "));
        Await.until("the node has ended", () -> !machine.tryRun("ps", "-o", "stat=", "-p", node).out().matches("(?s)[^Z].*"));
        machine.lazuli("up --timeout 300");
    }

    private void assertDoneAfter(String runs) {
        Await.until("the seed is done beside its web role",
                () -> machine.tryLazuli("ps shop").out().matches("(?s).*seed/0 +Done.*web/0 +Ready.*"));
        assertEquals(runs, machine.run("curl", "-fsS", "--retry", "60", "--retry-delay", "1", "-H", "Host: shop.localhost",
                SealedMachine.GATEWAY + "runs"));
    }
}
