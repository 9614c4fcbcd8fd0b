package io.lazuli.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
class PackagesIT {
    private static final long MAX_MINUTES = 30;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;

    @Test
    void newProjectsBuildTestAndDeployWithNothingButTheDistribution() throws Exception {
        check("projects", "*.tar.gz");
    }

    @Test
    void theDebianPackageRunsACloudAndKeepsItsDataUntilAPurge() throws Exception {
        assumeRootWith("dpkg-deb", "debootstrap", "ip");
        check("debian", "*.deb");
    }

    @Test
    void podsFindEachOtherAtNewAddresses() throws Exception {
        assumeRootWith("dnsmasq", "curl", "ip");
        check("pods", "*.tar.gz");
    }

    @Test
    void podsDoSoWithTlsAndTakeRenewedCertificates() throws Exception {
        assumeRootWith("dnsmasq", "curl", "ip");
        check("pods", "*.tar.gz", "tls");
    }

    private void assumeRootWith(String... programs) throws Exception {
        assumeTrue(run("sh", "-c", "unshare --net --pid --mount-proc --fork true") == 0, "needs root, to make namespaces");
        for (String program : programs) {
            assumeTrue(run("sh", "-c", "command -v " + program) == 0, "needs " + program);
        }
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
