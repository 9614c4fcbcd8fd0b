package io.lazuli.host.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.SandboxLimits;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Prerequisite.BUBBLEWRAP)
class BubblewrapTest {

    @Test
    void theCodeStartsWithItsLimitWhereThatOfPidOneIsRefused(@TempDir Path tools) throws IOException {
        Path refusing = Files.writeString(tools.resolve("prlimit"),
                "#!/bin/sh\n[ $1 != --pid ] || { echo refused >&2; exit 1; }\nexec /dev/prlimit \"$@\"\n");
        Files.setPosixFilePermissions(refusing, PosixFilePermissions.fromString("rwxr-xr-x"));
        Bubblewrap bubblewrap = new Bubblewrap(List.of("bwrap", "--unshare-user", "--unshare-pid", "--ro-bind", "/", "/"), false);

        Process process = Sandbox.builder(bubblewrap.commandLine(List.of(),
                new SandboxLimits(1 << 20, Optional.of(new SandboxLimits.Processes(40, 4_000))),
                List.of("--ro-bind", SandboxLimits.PRLIMIT, "/dev/prlimit", "--ro-bind", refusing.toString(),
                        SandboxLimits.PRLIMIT),
                List.of("/dev/prlimit", "--nproc", "--raw", "--noheadings", "--output=HARD"))).redirectErrorStream(true).start();

        assertEquals("40\n", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
