package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Builds fail, overtake each other and lose their node, on three nodes that are not root. Each test needs the former. */
@Tag(Area.RECIPES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.BUBBLEWRAP, Prerequisite.PYTHON, Prerequisite.CURL})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BuildFaultIT {

    private static final String ENDLESS = "sleep 7777";

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-builds", "");
        Files.copy(Path.of("src/test/resources/images/load.py"), machine.home().resolve("load.py"));
        Files.writeString(machine.folder("shop").resolve("Procfile"),
                "web: python3 -m http.server --bind $HOST $PORT\nseed: echo seeded by $DYNO\n");
        machine.lazuli("up --nodes 3 --timeout 300");
        machine.lazuli("project set default --sandbox");
        writeBuild("one", "true");
        machine.run("lazuli", "deploy", "apps/shop", "--build-command", "sh build");
    }

    @Test
    @Order(1)
    void underConstantLoadOnlyTheLatestSuccessfulBuildIsEverServed() throws Exception {
        Process load = machine.start("python3 load.py shop.localhost / 20");

        writeBuild("failed", "exit 3");
        assertEquals(1, machine.tryLazuli("deploy apps/shop").status());
        Process stopped = startEndlessBuild();
        machine.lazuli("builds stop shop");
        awaitFailure(stopped);
        Process earlier = startEndlessBuild();
        writeBuild("two", "true");
        machine.lazuli("deploy apps/shop");
        awaitFailure(earlier);

        load.getOutputStream().close();
        List<String> answers = load.inputReader().lines().toList();
        System.out.println("Four builds had " + answers.size() + " requests");
        assertEquals(Set.of("one", "two"), Set.copyOf(answers));
        assertEquals(List.of("Succeeded", "Superseded", "Stopped", "Failed", "Succeeded"), ofBuilds("state"));
    }

    @Test
    @Order(2)
    void aBuildThatLosesItsNodeChangesNothingAndKeepsItsLog() throws Exception {
        for (int round = LongForm.choose(1, 3); round > 0; round--) {
            Process deploy = startEndlessBuild();

            machine.run("kill", "-9", machine.pidOf(ofBuilds("node").getFirst()));

            awaitFailure(deploy);
            assertEquals("Lost", ofBuilds("state").getFirst());
            assertTrue(machine.lazuli("builds logs shop").contains("built endless"));
            assertEquals("two", page());
            if (round > 1) {
                machine.lazuli("up --timeout 300");
            }
        }
        writeBuild("three", "true");
        machine.lazuli("deploy apps/shop");
        assertEquals("three", page());
    }

    @Test
    @Order(3)
    void restoreAndRollbackBuildNothingAndKeepTheChoices() throws IOException {
        Files.writeString(machine.home().resolve("passphrase"), "a passphrase of the test");
        machine.lazuli("backup backups --passphrase-file passphrase");
        machine.lazuli("down");
        machine.runAsRoot("rm", "-rf", "cloud");
        machine.lazuli("up --nodes 1 --timeout 300");

        machine.lazuli("restore backups --passphrase-file passphrase");
        machine.lazuli("start shop");
        assertEquals("three", page());
        machine.lazuli("rollback shop");

        assertEquals("two", page());
        assertEquals(List.of(), ofBuilds("state"));
        assertFalse(machine.lazuli("logs shop").contains("seeded by"));
        assertEquals("seeded by run.1", machine.lazuli("run shop/seed"));
        writeBuild("four", "true");
        machine.lazuli("deploy apps/shop");
        assertEquals("four", page());
    }

    private static void writeBuild(String page, String end) throws IOException {
        Files.writeString(machine.folder("shop").resolve("build"),
                "echo %1$s > index.html; echo built %1$s; %2$s".formatted(page, end));
    }

    private static Process startEndlessBuild() throws IOException {
        writeBuild("endless", "setsid " + ENDLESS + " & " + ENDLESS);
        Process deploy = machine.start("lazuli deploy apps/shop");
        assertTrue(deploy.inputReader().lines().anyMatch(line -> line.contains("built endless")));
        return deploy;
    }

    private static void awaitFailure(Process deploy) throws InterruptedException {
        deploy.inputReader().lines().forEach(System.out::println);
        assertEquals(1, deploy.waitFor());
        Await.until("the build's processes have ended", () -> !machine.run("ps", "-eo", "args").contains(ENDLESS));
    }

    /** The newest comes first. */
    private static List<String> ofBuilds(String field) {
        return ApiJson.tree(machine.lazuli("builds shop --json")).findValuesAsText(field);
    }

    private static String page() {
        return machine.run("curl", "-fsS", "--retry", "120", "--retry-delay", "1", "--retry-max-time", "180",
                "-H", "Host: shop.localhost", SealedMachine.GATEWAY);
    }
}
