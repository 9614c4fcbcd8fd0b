package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.cli.node.DrainNodeCommand;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Programs that need a while after SIGTERM, on a node that stops or is drained. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
class SlowStopTest {

    @AutoClose
    private TestCloud cloud;

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.host.kill-timeout = 150 s");
    }

    @Test
    void aNodeWaitsForItsProgramAndWarnsOfAServiceManagerThatWouldNot() throws IOException {
        deploy("sleep 12; touch '" + folder.resolve("ended") + "'", "");
        Await.until("the status warns", () -> cloud.command("status").text().contains("may not get its stop-timeout of 300 s"));

        cloud.stop("node-1");

        assertTrue(Files.exists(folder.resolve("ended")));
    }

    @Test
    void aCloudThatIsToldOfItsStopAsksForTimeUntilTheLastSnapshotIsStored() throws IOException {
        Path gate = folder.resolve("gate");
        deploy("until [ -e '" + gate + "' ]; do sleep 0.1; done; printf last > data/page",
                ", volumes { data { path = data, size = 5M } }");
        Path stopping = StoppingFile.in(cloud.data().resolve("node-1"));

        cloud.admin().call(NodeApi.STOPPING, new NodeApi.Stopping(List.of("node-1")));
        Await.until("the node asks for time", () -> Files.exists(stopping));
        Files.createFile(gate);
        Await.until("the node needs no more time", () -> Files.notExists(stopping));

        assertEquals("last", cloud.command("volume", "get", "slow", "page", "--to", "-").text());
    }

    @Test
    void aDrainOutlastsItsTimeoutWhileAnInstanceStops() throws IOException {
        deploy("sleep 7", "");
        cloud.addNode("");
        cloud.command("node", "drain", "node-1", "--no-wait");
        Await.until("it stops", () -> cloud.command("ps", "slow").text().contains("Stopping"));

        DrainNodeCommand.awaitWithStops(cloud.admin(), "node-1", new Console(System.out, System.err, false, 80), 2);

        assertTrue(cloud.command("ps", "slow", "--json").json().findValuesAsText("node").stream().noneMatch("node-1"::equals));
    }

    private void deploy(String atStop, String keys) throws IOException {
        Path app = Files.createDirectory(folder.resolve("app"));
        Files.writeString(app.resolve("run.sh"), """
                end() { %s; exit; }
                trap end TERM
                touch '%s'
                while :; do sleep 0.1; done
                """.formatted(atStop, folder.resolve("started")));
        Files.writeString(app.resolve("service.conf"),
                "roles.work { kind = worker, command = [sh, run.sh], stop-timeout = 5m" + keys + " }");
        cloud.command("deploy", app.toString(), "--name", "slow");
        Await.until("it handles the signal", () -> Files.exists(folder.resolve("started")));
    }
}
