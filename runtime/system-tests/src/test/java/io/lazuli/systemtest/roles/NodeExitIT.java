package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Role code inside of the nodes that ends them, one after the other, as an operator meets it. The long form also kills a node
 * before, and stops the whole cloud afterwards.
 */
@Order(3)
@Tag(Area.COMMANDS)
@ExtendWith(Fixtures.class)
class NodeExitIT {

    private static final String FAULTY = "faulty/worker/0";

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void anInstanceThatCallsExitEndsTwoNodesAtMostAndIsBlamedForNoOther(@TempDir Path files) throws Exception {
        Path jar = ExitingWorker.writePackage(files.resolve("exiting.jar"));
        Path faulty = Files.createDirectory(files.resolve("faulty"));
        Path steady = Files.createDirectory(files.resolve("steady"));
        try (LazuliCloud cloud = sharedCloud.take()) {
            cloud.keepLogs();
            cloud.command("deploy", jar.toString(), "--name", "faulty", "--set", "worker.directory=" + faulty);
            cloud.command("deploy", jar.toString(), "--name", "steady", "--set", "worker.directory=" + steady);

            // A node that is killed with the instance in it does not count: two more are ended below.
            if (LongForm.isOn()) {
                cloud.kill(instance(cloud, FAULTY).path("node").asText());
                cloud.up();
                Await.until("the instance runs again", () -> isReady(cloud, FAULTY));
            }

            Map<Long, String> nodes = new HashMap<>();
            cloud.nodeIds().forEach(node -> nodes.put(cloud.pid(node), node));
            Files.createFile(ExitingWorker.switchIn(faulty));
            Await.until("two nodes have ended", () -> nodes.keySet().stream().filter(pid -> !isRunning(pid)).count() == 2);
            if (LongForm.isOn()) {
                cloud.command("down");
            }
            cloud.up();
            Await.until("the instance is given up", () -> instance(cloud, FAULTY).path("state").asText().equals("Failed"));
            List<Long> ended = ExitingWorker.exits(faulty);
            assertEquals(2, ended.size());
            String reason = "ended " + nodes.get(ended.getFirst()) + " and " + nodes.get(ended.getLast()) + " by System.exit";
            String shown = cloud.command("ps", "faulty").text();
            assertTrue(shown.contains(reason), () -> reason + " is not in " + shown);
            Await.until("the other deployment runs on", () -> isReady(cloud, "steady/worker/0"));

            Files.delete(ExitingWorker.switchIn(faulty));
            cloud.command("restart", FAULTY);
            Await.until("a person's restart lets it run again", () -> isReady(cloud, FAULTY));
            assertEquals(2, ExitingWorker.exits(faulty).size(), "it ran nowhere in the meantime");
            cloud.command("rm", "faulty");
            cloud.command("rm", "steady");
            sharedCloud.handOn(cloud);
        }
    }

    private static boolean isReady(LazuliCloud cloud, String key) {
        return instance(cloud, key).path("state").asText().equals("Ready");
    }

    /** As {@code lazuli ps} shows it; missing while the cloud does not answer. */
    private static JsonNode instance(LazuliCloud cloud, String key) {
        String deployment = key.substring(0, key.indexOf('/'));
        Output output = cloud.run("ps", deployment, "--json");
        return output.status() == 0 ? output.json().path("instances").path(0) : MissingNode.getInstance();
    }

    private static boolean isRunning(long pid) {
        return ProcessHandle.of(pid).filter(Processes::isRunning).isPresent();
    }
}
