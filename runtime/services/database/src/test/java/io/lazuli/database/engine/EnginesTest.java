package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Server;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnginesTest {

    @TempDir
    Path directory;

    @Test
    void missingEngineIsNamedAndTouchesNoData() throws Exception {
        Engines engines = Copies.engines(directory, true, "bin-dir = /nowhere");
        assertTrue(engines.offer().obstacle().matches(".*/nowhere.* install postgresql.*"), engines.offer().obstacle());

        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "16\n");
        Server server = engines.server(directory, "shop", 16, () -> {});
        assertTrue(assertThrowsExactly(IOException.class, server::fence).getMessage().startsWith("PostgreSQL 16 is not"));
        assertThrowsExactly(IOException.class, server::initialize);
        assertTrue(server.hasData());
        assertEquals(List.of(data), DurableFiles.list(directory));
    }

    @Test
    @Needs(Prerequisite.POSTGRESQL)
    void laterInstallationIsNoticed() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        Engines engines = Copies.engines(directory, true, "bin-dir = \"" + directory + "\"");
        assertEquals(List.of(), engines.offer().majorVersions());
        Files.createSymbolicLink(directory.resolve("postgres"),
                TestPostgres.INSTALLED.program(Copies.majorVersion(), "postgres").orElseThrow());
        assertEquals(List.of(Copies.majorVersion()), engines.offer().majorVersions());
    }

    @Test
    @Needs(Prerequisite.POSTGRESQL)
    void privateDirectoryStaysPrivateAndStopsOnlyRootInProduction() throws Exception {
        boolean root = Files.getAttribute(directory, "unix:uid").equals(0);
        EngineOffer production = Copies.engines(directory, false, "user = nobody").offer();
        assertEquals(root, production.majorVersions().isEmpty());
        assertEquals(root, production.obstacle().contains("'nobody' (lazuli.database.user) cannot reach " + directory));
        assertEquals("", Copies.engines(directory, true, "user = nobody").offer().obstacle());
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
    }

    @Test
    void wrongSettingIsNamed() {
        Map.of("ports.last", "2000", "bin-dir", "bin", "wal.max-size", "1 MiB").forEach((key, value) -> assertEquals(
                "lazuli.database." + key,
                assertThrows(SettingsException.class, () -> Copies.engines(directory, true, key + " = " + value)).key()));
    }

    @Test
    void logIsBounded() throws Exception {
        ServerLog log = new ServerLog(directory.resolve("server.log"));
        for (int line = 0; line < 20; line++) {
            log.append("x".repeat((int) ServerLog.MAX_FILE_BYTES / 4 - 1));
        }
        assertEquals(2 * ServerLog.MAX_FILE_BYTES,
                DurableFiles.list(directory).stream().mapToLong(f -> f.toFile().length()).sum());
    }

    @Test
    void troubleOfTheMachineIsNotBlamedOnTheData() {
        for (String line : List.of("PANIC:  could not write to file \"pg_wal/xlogtemp.7\": No space left on device",
                "FATAL:  could not map anonymous shared memory: Cannot allocate memory",
                "LOG:  startup process (PID 7) was terminated by signal 9: Killed",
                "FATAL:  the database system is starting up")) {
            assertEquals(IOException.class, StartProgress.failure(1, List.of(line)).getClass(), line);
        }
    }
}
