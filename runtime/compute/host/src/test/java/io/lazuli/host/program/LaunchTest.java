package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchTest {

    private static final List<String> PIECES = List.of(
            "a", " ", "'", "\"", "\\", "\n", "\r", "\t", "$V0", "${V0}", "$(true)", "`", "*", "#", "}", "=", "-i", "ü", "😀");

    @TempDir
    Path directory;

    @Test
    void onlyReferencesToVariablesAreExpandedAndOnlyOnce() {
        assertEquals("$(b.c):\\ $(A) $(date) $A $$ $(", ProgramCommand.expand(
                "$(A):$(b.c) $$(A) $(date) $A $$ $(", Map.of("A", "$(b.c)", "b.c", "\\")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anyVariablesAndArgumentsArriveUnchanged(boolean envCanSplit) throws Exception {
        Random random = new Random(TestSeed.get());
        if (!envCanSplit) {
            Path env = Files.writeString(directory.resolve("env"), "#!/bin/sh\n[ \"$1\" != -S ] && exec /usr/bin/env \"$@\"\n");
            assertTrue(env.toFile().setExecutable(true));
        }
        Map<String, String> variables = new TreeMap<>();
        Stream.concat(Stream.of("IFS", "OPTIND", "UID", "V0", "PATH"), IntStream.range(0, 250).mapToObj(i -> i + ".a-b")).forEach(
                name -> variables.put(name, random.ints(random.nextInt(9), 0, PIECES.size())
                        .mapToObj(PIECES::get).collect(Collectors.joining())));
        assertEquals(
                variables.entrySet().stream().map(variable -> variable + "\n").collect(Collectors.joining()),
                outputOf(new Launch("/usr/bin/env", List.of(), variables)));
        List<String> arguments = Stream.concat(Stream.of("%s|"), variables.values().stream()).toList();
        assertEquals(String.join("|", variables.values()) + "|", outputOf(new Launch("/usr/bin/printf", arguments, variables)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void maskedSettingsAreOnNoCommandLine(boolean envCanSplit) throws Exception {
        Path calls = directory.resolve("calls");
        Path env = Files.writeString(directory.resolve("env"), "#!/bin/sh\necho \"$@\" >>'" + calls + "'\n"
                + (envCanSplit ? "" : "[ \"$1\" != -S ] && ") + "exec /usr/bin/env \"$@\"\n");
        assertTrue(env.toFile().setExecutable(true));

        String output = outputOf(new Launch("/usr/bin/env", List.of(), Map.of("API_TOKEN", "it's sesame", "a.b", "plain")));

        assertEquals(List.of("API_TOKEN=it's sesame", "a.b=plain"), output.lines().sorted().toList());
        assertFalse(Files.readString(calls).contains("sesame"), Files.readString(calls));
    }

    private String outputOf(Launch launch) throws IOException {
        try (ProcessGroup group = new ProcessGroup(new Machine(directory + ":" + Machine.THIS.toolPath(), false), directory)) {
            group.run(launch.script(launch.program(), false));
            return new String(group.output().readAllBytes(), UTF_8);
        }
    }
}
