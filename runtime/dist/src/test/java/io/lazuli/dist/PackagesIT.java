package io.lazuli.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Uses the packages from a shell, as people do. The steps are in {@code src/test/sh}. */
@Tag("long")
@Tag(Area.COMMANDS)
class PackagesIT {
    private static final long MAX_MINUTES = 30;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;

    @Test
    void newProjectsBuildTestAndDeployWithNothingButTheDistribution() throws Exception {
        check("projects", "*.tar.gz");
    }

    @Test
    @Needs({Prerequisite.NAMESPACES, Prerequisite.DEBOOTSTRAP})
    void theDebianPackageRunsACloudAndKeepsItsDataUntilAPurge() throws Exception {
        check("debian", "*.deb");
    }

    @Test
    @Needs({Prerequisite.NAMESPACES, Prerequisite.OVERLAYS, Prerequisite.DEBOOTSTRAP})
    void initAndJoinTakeOverAFreshDebianPackageAndLeaveGivesItBack() throws Exception {
        check("takeover", "*.deb");
    }

    @Test
    @Needs({Prerequisite.NAMESPACES, Prerequisite.DNSMASQ, Prerequisite.CURL})
    void podsFindEachOtherAtNewAddresses() throws Exception {
        check("pods", "*.tar.gz");
    }

    @Test
    @Needs({Prerequisite.NAMESPACES, Prerequisite.DNSMASQ, Prerequisite.CURL})
    void podsDoSoWithTlsAndTakeRenewedCertificates() throws Exception {
        check("pods", "*.tar.gz", "tls");
    }

    private void check(String script, String packageGlob, String... more) throws Exception {
        try (DirectoryStream<Path> packages = Files.newDirectoryStream(Path.of("target").toAbsolutePath(), packageGlob)) {
            String steps = Path.of("src/test/sh", script).toAbsolutePath().toString();
            Stream<String> line = Stream.of("bash", steps, packages.iterator().next().toString());
            assertEquals(0, run(Stream.concat(line, Stream.of(more)).toArray(String[]::new)),
                    "see the output above, and " + work);
        }
    }

    private int run(String... line) throws IOException, InterruptedException {
        Path log = work.resolve("output.log");
        Process process =
                new ProcessBuilder(line).directory(work.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            process.getOutputStream().close();
            assertTrue(process.waitFor(MAX_MINUTES, TimeUnit.MINUTES), "it has not ended");
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroy();
            System.out.print(new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
        }
    }
}
