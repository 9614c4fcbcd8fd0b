package io.lazuli.host.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProgramExitTest {

    /** Each is the beginning of the cause, and below it an output. All but the last three were recorded from the real tools. */
    static List<String> crashes() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/crashes.txt")).split("(?m)^=== ")).skip(1).toList();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("crashes")
    void theLineThatNamesTheCauseIsKept(String crash) {
        String[] parts = crash.split("\n", 2);
        for (String output : List.of(parts[1], ("Error: survived\n\tat A.b\n" + parts[1]).replace("\n", "\r\n"))) {
            String line = ProgramExit.describe(1, output, 64);
            assertTrue(line.replaceFirst("^[^;]*; (cause|last output): ", "").startsWith(parts[0]), line);
        }
    }

    @Test
    void anErrorThatWasSurvivedIsNoCause() {
        assertEquals("the program exited with code 1; last output: GET /",
                ProgramExit.describe(1, "Error: once\n" + "GET /\n".repeat(10), 64));
        assertTrue(ProgramExit.describe(137, "Error: once\nGET /\n", 64).endsWith("; last output: GET /"));
    }

    @Test
    void anyOutputGivesOneShortLine() throws IOException {
        Random random = new Random(TestSeed.get());
        List<String> parts = Stream.concat(String.join("", crashes()).lines().map(line -> line + "\n"),
                Stream.of("a(".repeat(3_000), "^".repeat(3_000), " ".repeat(3_000), (char) 0x1B + "[31m", "\0", "😀")).toList();
        for (int round = 0; round < 300; round++) {
            String line = ProgramExit.describe(1,
                    random.ints(random.nextInt(20), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining()), 64);
            assertTrue(line.matches("the program exited with code 1[\\P{Cc}\\t]{0,220}"), line);
        }
    }
}
