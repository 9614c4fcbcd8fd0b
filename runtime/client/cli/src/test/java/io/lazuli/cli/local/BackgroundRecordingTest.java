package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A shell with an idle JVM as its child stands in for the recorder. */
@Timeout(300)
class BackgroundRecordingTest {

    private static final List<String> RECORDER = List.of("/bin/sh", "-c", "\"$0\" -XX:-UsePerfData -cp \"$1\" \"$2\" & wait",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            Path.of("target/test-classes").toAbsolutePath().toString(), Idle.class.getName());

    @TempDir
    private Path root;
    @TempDir
    private Path archives;
    @TempDir
    private Path libraries;
    private CloudDirectory cloud;
    private StartArchive archive;

    static final class Idle {

        public static void main(String[] arguments) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @BeforeEach
    void makeCloud() {
        cloud = new CloudDirectory(root.resolve("cloud"));
        archive = new StartArchive(archives, libraries, Optional.empty());
    }

    @AfterEach
    void down() {
        new CloudStopper(cloud, progress -> {}).stop(0);
    }

    @Test
    void aCloudHasOneRecordingWhichEndsOnlyWithThatCloud() throws IOException {
        ProcessHandle child = startRecording();
        ProcessHandle recorder = child.parent().orElseThrow();
        assertFalse(new BackgroundRecording(cloud).start(RECORDER, archive));
        Path other = Files.createDirectories(root.resolve("other/archive-recording")).getParent();
        new BackgroundRecording(new CloudDirectory(other)).end();
        assertTrue(Processes.isRunning(child));

        down();
        assertFalse(Processes.isRunning(child) || Processes.isRunning(recorder));
        assertEquals(List.of("cloud.lock"), List.of(cloud.root().toFile().list()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aJvmHasTheLowestPriorityAndIsEndedEvenAfterItsRecorderWasKilled() throws IOException {
        ProcessHandle child = startRecording();
        assertEquals("19", Files.readString(Path.of("/proc/" + child.pid() + "/stat")).split(" ")[18]);
        ProcessHandle recorder = child.parent().orElseThrow();
        recorder.destroyForcibly();
        recorder.onExit().join();
        Process visitor = new ProcessBuilder("/bin/sh").directory(cloud.root().resolve("archive-recording").toFile()).start();
        try {
            down();
            assertFalse(Processes.isRunning(child));
            assertTrue(visitor.isAlive());
        } finally {
            visitor.destroyForcibly();
        }
    }

    @Test
    void anArchiveOfReplacedLibrariesIsDropped() throws IOException {
        Path jar = Files.createFile(libraries.resolve("a.jar"));
        archive.record("role-host", StartArchive.Kind.AOT, (kind, fresh, scratch) -> Files.createFile(fresh));
        archive.record("node", StartArchive.Kind.AOT, (kind, fresh, scratch) -> {
            Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000));
            Files.createFile(fresh);
        });
        assertEquals(Set.of("role-host.aot"), Set.of(archives.toFile().list()));
    }

    @Test
    void onlyTheFilesOfEndedRecordersAreDeleted() throws IOException {
        String live = "cli.aot." + ProcessHandle.current().pid();
        for (String name : List.of("node.aot", live, "node.aot." + Integer.MAX_VALUE + ".config")) {
            Files.createFile(archives.resolve(name));
        }
        archive.deleteAbandoned();
        assertEquals(Set.of("node.aot", live), Set.of(archives.toFile().list()));
    }

    /** Returns the recorder's JVM. */
    private ProcessHandle startRecording() throws IOException {
        assertTrue(new BackgroundRecording(cloud).start(RECORDER, archive));
        while (true) {
            Optional<ProcessHandle> jvm = ProcessHandle.current().descendants()
                    .filter(process -> NodeCommandLine.arguments(process).reversed().indexOf(Idle.class.getName()) == 0)
                    .findAny();
            if (jvm.isPresent()) {
                return jvm.get();
            }
            Processes.pause();
        }
    }
}
