package io.lazuli.cli.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.Terminal;
import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildVersionTest {

    private static final String LEVELS = "format levels: 2 to " + FormatLevel.UNDERSTOOD.highest();

    @TempDir
    private Path sources;

    @Test
    void sourcesWithoutGitHaveAVersionAndNoCommit() throws Exception {
        Path script = Files.createDirectories(sources.resolve("runtime/dist")).resolve("describe-build");
        Files.copy(Path.of("../../dist/describe-build"), script);
        assertEquals(0, new ProcessBuilder("sh", script.toString(), "0.1.0-SNAPSHOT")
                .redirectOutput(sources.resolve("build.properties").toFile()).start().waitFor());
        assertEquals(List.of("lazuli 0.1", "version: 0.1.0-SNAPSHOT", "commit: unknown", LEVELS), BuildVersion.of(sources));
    }

    @Test
    void aReleaseNamesItsNumberAndCommit() throws IOException {
        Files.writeString(sources.resolve("build.properties"), "version=1.12.3\ncommit=0123abcd\n");
        assertEquals(List.of("lazuli 1.12", "version: 1.12.3", "commit: 0123abcd", LEVELS), BuildVersion.of(sources));
    }

    @Test
    void theOptionPrintsTheLevelsAlsoOutsideADistribution() {
        Terminal.Output output = new Terminal(Map.of()).run("--version");
        assertEquals(0, output.status());
        assertTrue(output.out().startsWith("lazuli ") && output.out().endsWith(LEVELS + "\n"), output.out());
    }
}
