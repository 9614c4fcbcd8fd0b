package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RehearsalTest {

    /** Rehearses until it is told to end. */
    public static void main(String[] arguments) throws IOException {
        try {
            Rehearsal.run(Path.of(System.getProperty("java.io.tmpdir")), scratch -> {
                Files.createFile(scratch.resolve("data"));
                System.out.println(new ProcessBuilder("sleep", "600").start().pid() + "\n" + scratch);
                while (true) {
                    Processes.pause();
                }
            });
        } finally {
            System.out.println("the command goes on");
        }
    }

    @Test
    void aSignalLeavesNoProcessAndNoDirectory() throws Exception {
        Process command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", System.getProperty("java.class.path"),
                RehearsalTest.class.getName()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader said = command.inputReader()) {
            ProcessHandle child = ProcessHandle.of(Long.parseLong(said.readLine())).orElseThrow();
            Path scratch = Path.of(said.readLine());
            command.toHandle().destroy();
            assertNull(said.readLine());
            command.waitFor();
            assertEquals(Optional.empty(), Optional.of(child).filter(Processes::isRunning));
            assertFalse(Files.exists(scratch));
        } finally {
            command.destroyForcibly();
        }
    }
}
