package io.lazuli.host.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.kernel.Clock;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Pauses and ends real processes. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class RunWriterTest {

    private static final String DAEMON = "(setsid env -i sh -c 'echo; while :; do echo >>file; /bin/true; done' &); ";
    private static final int PAUSES = 100;

    @TempDir
    Path directory;
    private ProgramVolumes node;
    private ProcessMark mark;
    private RunWriter writer;
    private ProcessGroup group;

    @AfterEach
    void end() throws Exception {
        writer.end();
        group.close();
    }

    @Test
    void aPauseHoldsDaemonsAndProcessesThatForkAllTheTime() throws Exception {
        start(RunWriter.MAX_PAUSE, DAEMON + "while :; do sh -c 'echo >>file'; done");
        for (int pauses = 0; pauses < PAUSES; pauses++) {
            long length;
            try (VolumeWriter.Pause pause = writer.pause()) {
                length = written();
                writer.pause().close();
                for (long pid : writer.pids()) {
                    assertTrue(RunProcesses.isStopped(pid));
                }
                assertTrue(pause.hasHeld());
                assertEquals(length, written());
            }
            await(() -> written() > length);
        }
    }

    @Test
    void aProcessThatWasStoppedBeforeStaysStopped() throws Exception {
        start(RunWriter.MAX_PAUSE, "echo; kill -STOP $$; sleep 600");
        await(() -> RunProcesses.isStopped(group.pid()));
        writer.pause().close();
        assertTrue(RunProcesses.isStoppedBySignal(group.pid()));
    }

    @Test
    void aPauseThatTheNodeDoesNotEndEndsByItself() throws Exception {
        start(Duration.ofMillis(200), "echo; exec sleep 600");
        try (VolumeWriter.Pause pause = writer.pause()) {
            await(() -> !RunProcesses.isStopped(group.pid()));
            assertFalse(pause.hasHeld());
        }
    }

    @Test
    void aPauseEndsAlthoughItsWatcherHasDied() throws Exception {
        start(RunWriter.MAX_PAUSE, "echo; exec sleep 600");
        VolumeWriter.Pause pause = writer.pause();
        ProcessHandle watcher = ProcessHandle.current().children()
                .filter(child -> child.info().commandLine().orElse("").contains(mark.pattern())).findAny().orElseThrow();
        watcher.destroyForcibly();
        watcher.onExit().get();
        pause.close();
        await(() -> {
            writer.keepWatched();
            return !RunProcesses.isStopped(group.pid());
        });
    }

    @Test
    void aRunIsFrozenAtTheEndOfItsLeaseWithoutTheNodeAndOnlyARenewalThawsIt() throws Exception {
        start(RunWriter.MAX_PAUSE, DAEMON + "while :; do echo >>file; done");
        leaseFor(Duration.ofMillis(300));
        await(this::areAllStopped);
        writer.pause().close();
        assertTrue(areAllStopped());
        assertTrue(writer.frozenNanos() > 0);
        long length = written();
        leaseFor(Duration.ofHours(1));
        await(() -> written() > length);
    }

    @Test
    void aRenewalDoesNotEndAPauseAndAPauseDoesNotOutlastTheLease() throws Exception {
        start(RunWriter.MAX_PAUSE, "echo; exec sleep 600");
        try (VolumeWriter.Pause pause = writer.pause()) {
            leaseFor(Duration.ZERO);
            leaseFor(Duration.ofHours(1));
            assertTrue(pause.hasHeld());
            leaseFor(Duration.ZERO);
        }
        assertTrue(areAllStopped());
        writer.followLease(OptionalLong::empty);
        await(() -> !RunProcesses.isStopped(group.pid()));
    }

    @Test
    void aRunWithACgroupIsFrozenByItsFreezer() throws Exception {
        start(RunWriter.MAX_PAUSE, "echo; exec sleep 600");
        Path freezer = Files.writeString(directory.resolve("cgroup.freeze"), "0\n");
        try (PauseWatcher watcher = new PauseWatcher(node.takeMark(), Optional.of(freezer), RunWriter.MAX_PAUSE)) {
            watcher.lease(OptionalLong.of(Clock.system().nanos() + Duration.ofMillis(300).toNanos()));
            await(() -> Files.readString(freezer).equals("1\n"));
            watcher.freeze();
            watcher.resume();
            await(() -> Files.readString(freezer).equals("1\n"));
            watcher.lease(OptionalLong.empty());
            assertEquals("0\n", Files.readString(freezer));
        }
    }

    private void leaseFor(Duration time) throws IOException {
        writer.followLease(() -> OptionalLong.of(Clock.system().nanos() + time.toNanos()));
    }

    private boolean areAllStopped() throws IOException {
        for (long pid : writer.pids()) {
            if (!RunProcesses.isStopped(pid)) {
                return false;
            }
        }
        return true;
    }

    @Test
    void aDaemonEndsWhenTheNodesPipeCloses() throws Exception {
        start(RunWriter.MAX_PAUSE, DAEMON);
        assertFalse(writer.pids().isEmpty());
        new PauseWatcher(mark, Optional.empty(), RunWriter.MAX_PAUSE).close();
        await(() -> writer.pids().isEmpty());
    }

    @Test
    void aNodeEndsOnlyItsOwnOrphans(@TempDir Path otherNode) throws Exception {
        start(RunWriter.MAX_PAUSE, DAEMON);
        node.endOrphans();
        node.forget(null, Optional.of(mark));
        new ProgramVolumes(InstanceVolumes.NONE, otherNode).endOrphans();
        assertFalse(writer.pids().isEmpty());

        new ProgramVolumes(InstanceVolumes.NONE, directory).endOrphans();
        assertEquals(Set.of(), writer.pids());
    }

    /** Waits for the script's first line. */
    private void start(Duration maxPause, String script) throws IOException {
        node = new ProgramVolumes(InstanceVolumes.NONE, directory);
        mark = node.takeMark();
        writer = new RunWriter(mark, maxPause);
        group = new ProcessGroup(Machine.THIS, directory);
        group.run((root, shell) -> writer.enter(root.pid(), Optional.empty(), () -> false) + script + "\n");
        assertEquals('\n', group.output().read());
    }

    private long written() {
        return directory.resolve("file").toFile().length();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertFalse(Thread.currentThread().isInterrupted());
            Thread.yield();
        }
    }
}
