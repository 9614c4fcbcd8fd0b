package io.lazuli.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.backup.Repository;
import io.lazuli.backup.destination.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduledBackupsTest {

    private final BackupNodes cloud = new BackupNodes();

    @TempDir
    Path folder;

    @Test
    void aRemovalThatFailsIsToldAndDoesNotFailTheBackup() throws IOException {
        assertEquals("", backUp());
        Files.createDirectories(folder.resolve("packs"));
        Files.createFile(folder.resolve("packs/0123456789abcdef-000000.tar"));
        // The mark of that pack cannot be written.
        Files.createDirectories(folder.resolve("retired/0123456789abcdef-000000/obstacle"));

        String problem = backUp();

        assertTrue(problem.contains("cannot write"), problem);
        assertEquals(2, new Repository(destination()).list().generations().size());
    }

    @Test
    void damageThatStopsTheRemovalIsTold() throws IOException {
        Files.createDirectories(folder.resolve("generations"));
        Files.createFile(folder.resolve("generations/20300131-120000-00000000.json"));

        String problem = backUp();

        assertTrue(problem.contains("lazuli backup verify"), problem);
    }

    private String backUp() {
        PlanRepository repository = cloud.repository("node-1", folder, "keep = 2");
        return repository.prune(repository.backUp(false, progress -> { }));
    }

    private Destination destination() {
        return Destination.of(folder.toString(), Optional.empty());
    }
}
