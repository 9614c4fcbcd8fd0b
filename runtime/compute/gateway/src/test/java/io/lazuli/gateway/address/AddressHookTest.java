package io.lazuli.gateway.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class AddressHookTest {

    private final ManualClock clock = new ManualClock(0);
    private final NodeWarnings warnings = new NodeWarnings();
    private boolean holds = true;
    private boolean majority = true;
    private AddressHook hook;

    @TempDir
    private Path directory;

    @BeforeEach
    void writeHook() throws IOException {
        Files.createFile(directory.resolve("calls"));
        Path program = Files.writeString(directory.resolve("the hook"), """
                #!/bin/sh
                cd "${0%/*}"
                echo "$*" >> calls
                [ ! -e broken ] || { echo the token is wrong >&2; exit 1; }
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        hook = new AddressHook(program, "192.0.2.10", "node-1", () -> holds, () -> majority, warnings, clock);
    }

    @Test
    void aHolderWithAMajorityCallsAtOnceAndThenEveryMinute() throws IOException {
        assertEquals(List.of("192.0.2.10 node-1"), callsAfter(0));
        assertEquals(1, callsAfter(59).size());
        assertEquals(2, callsAfter(1).size());
        holds = false;
        assertEquals(2, callsAfter(60).size());
    }

    @Test
    void aHolderWithoutAMajorityCallsLateAndOnce() throws IOException {
        majority = false;

        assertEquals(0, callsAfter(0).size());
        assertEquals(0, callsAfter(29).size());
        assertEquals(1, callsAfter(1).size());
        assertEquals(1, callsAfter(600).size());
    }

    @Test
    void aFailureIsNamedAndRepeated() throws IOException {
        Files.createFile(directory.resolve("broken"));
        callsAfter(0);
        assertTrue(warnings.current().getFirst().endsWith("the token is wrong"), warnings.current().toString());

        Files.delete(directory.resolve("broken"));

        assertEquals(2, callsAfter(2).size());
        assertEquals(List.of(), warnings.current());
    }

    private List<String> callsAfter(long seconds) throws IOException {
        clock.advanceMillis(TimeUnit.SECONDS.toMillis(seconds));
        hook.run();
        return Files.readAllLines(directory.resolve("calls"));
    }
}
