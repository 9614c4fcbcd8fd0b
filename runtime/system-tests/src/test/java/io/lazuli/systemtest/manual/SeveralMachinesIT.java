package io.lazuli.systemtest.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code init}, {@code join} and {@code leave} as root of machines that are namespaces. The steps are in scripts. */
@Needs({Prerequisite.NAMESPACES, Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.PERL,
        Prerequisite.OVERLAYS, Prerequisite.SYSTEMD_ANALYZE, Prerequisite.CURL, Prerequisite.POSTGRESQL})
class SeveralMachinesIT {
    private static final Path RUNTIME = Path.of("../../runtime").toAbsolutePath().normalize();
    private static final long MAX_MINUTES = 30;

    @Test
    @Tag(Area.MACHINES)
    void fiveCommandsMakeACloudThatOutlivesItsFirstMachine(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path work)
            throws Exception {
        run("machines", work);
    }

    @Test
    @Tag(Area.ADDRESS)
    @Needs({Prerequisite.KEEPALIVED, Prerequisite.PEBBLE, Prerequisite.OPENSSL, Prerequisite.PYTHON})
    void aSiteAtOneAddressOutlivesItsHolder(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path work) throws Exception {
        run("address", work);
    }

    private static void run(String name, Path work) throws Exception {
        Path log = work.resolve("output.log");
        Process script = new ProcessBuilder("bash", RUNTIME + "/dist/src/test/sh/" + name, RUNTIME + "/node/target/lazuli",
                System.getProperty("java.home"), LongForm.isOn() ? "long" : "short")
                .directory(work.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            script.getOutputStream().close();
            assertTrue(script.waitFor(MAX_MINUTES, TimeUnit.MINUTES), "it has not ended");
            assertEquals(0, script.exitValue(), "see the output above, and " + work);
        } finally {
            script.destroyForcibly();
            System.out.print(new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
        }
    }
}
