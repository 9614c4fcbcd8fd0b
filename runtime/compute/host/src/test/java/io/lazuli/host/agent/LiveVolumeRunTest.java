package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of an image's entrypoint in a run on the volume of an instance. */
@Tag(Area.CONTAINERS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class LiveVolumeRunTest extends ImageFixture {

    private static final String SERVICES = "OUT services started";

    @BeforeEach
    void addEntrypoint() {
        kind = RoleKind.JOB;
        options = options.withVolumes(new VolumeOptions(List.of(new VolumeMount("a", "/a", 1 << 20)), false, "main", 0));
        image.entrypoint("/init").layer(new TestTar()
                .file("init", 0755, "#!/bin/sh\necho services started\nexec \"$@\"\n".getBytes(StandardCharsets.UTF_8)));
    }

    private void addS6Overlay() {
        image.layer(new TestTar().directory("etc/s6-overlay", 0755));
    }

    /** Of a command that prints nothing and ends with 7. */
    private JobProtocol.RunStatus runCommand(Optional<RoleKind> besideInstance) {
        TestProbe<JobProtocol.RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(), answers.ref()));
        JobProtocol.Order order = new JobProtocol.Order(1, answers.receiveMessage(PATIENCE).runnerId(), spec(),
                List.of("sh", "-c", "exit 7"), false, false, besideInstance);
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(order), answers.ref()));
        JobProtocol.RunStatus ended = Stream.generate(() -> answers.receiveMessage(PATIENCE).runs().getFirst())
                .filter(status -> status.result().hasEnded()).findFirst().orElseThrow();
        assertEquals(7, ended.result().exitCode(), ended.toString());
        return ended;
    }

    @Test
    void s6OverlayIsSkippedAndTheLogSaysSo() {
        addS6Overlay();
        JobProtocol.RunStatus run = runCommand(Optional.of(RoleKind.WEB));
        assertFalse(run.log().text().contains(SERVICES), run.toString());
        assertTrue(run.log().text().contains("WARNING the entrypoint '/init' is skipped, because s6-overlay"), run.toString());
        assertFalse(run.result().error().contains("skipped"), run.toString());
    }

    @Test
    void anotherEntrypointRunsWithAWarning() {
        String log = runCommand(Optional.of(RoleKind.WEB)).log().text();
        assertTrue(log.contains(SERVICES) && log.contains("on the volume of main/0; 'lazuli run -i shop/main -- COMMAND'"), log);
    }

    @Test
    void s6OverlayRunsOnAVolumeThatNoInstanceUses() {
        addS6Overlay();
        String log = runCommand(Optional.empty()).log().text();
        assertTrue(log.contains(SERVICES) && !log.contains("WARNING"), log);
    }
}
