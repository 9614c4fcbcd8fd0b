package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionStringTest {

    @ParameterizedTest
    @CsvSource({
            "ports.admin = 1, true", "ports.queue = 11001, false", "node.host = 127.0.0.2, false", "mode = production, false"})
    void theEmulatorsShortFormIsAdvisedOnlyWhereItReachesThisCloud(String setting, boolean advised, @TempDir Path cloud)
            throws IOException {
        Path node = Files.createDirectory(cloud.resolve("node-1"));
        Files.writeString(node.resolve("node.conf"), "lazuli." + setting, StandardCharsets.UTF_16);
        String advice = ConnectionString.advice(new CloudDirectory(cloud).nodes().getFirst());
        assertEquals(advised, advice.contains("UseDevelopmentStorage"), advice);
    }
}
