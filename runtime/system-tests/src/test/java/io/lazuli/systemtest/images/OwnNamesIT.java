package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Services that listen on their own names, on a node that is not root. Their Dockerfile has a symbolic mode and a pattern. */
@Tag(Area.COMPOSE)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.UIDMAP,
        Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.RUNC, Prerequisite.BUBBLEWRAP})
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OwnNamesIT {

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        machine = new SealedMachine("lazuli-own-names", "");
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/images/own-names", machine.home().toString())
                .start().waitFor());
        machine.runAsRoot("install", "-m", "644", "/bin/busybox", "own-names");
        Files.writeString(machine.home().resolve("ids"), "65534:200000:65536\n");
        machine.runAsRoot("sh", "-c", "mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.lazuli("up --timeout 300");
        machine.lazuli("deploy own-names/compose.yaml --name own --web front:8000");
    }

    @Test
    void theGatewayReachesAServerThatListensOnItsHostName() {
        assertEquals("served", machine.run("curl", "-sS", "-H", "Host: own.localhost", SealedMachine.GATEWAY));
    }

    @Test
    void aNeighbourReachesAServerThatListensOnTheNameOfItsService() {
        assertEquals("served", machine.lazuli("exec own/front/0 -- wget -qO- http://broker:9000/"));
        assertEquals("served", machine.lazuli("exec own/broker/0 -- wget -qO- http://front:8000/"));
    }

    @Test
    void aServiceReachesItselfByItsNamesAndOnLoopback() {
        assertEquals("served", machine.lazuli("exec own/broker/0 -- wget -qO- http://localhost:9001/"));
        assertEquals("served", machine.lazuli("exec own/broker/0 -- wget -qO- http://broker-0:9000/"));
    }
}
