package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.backup.BackupRequest;
import io.lazuli.backup.Repository;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.service.ScheduleSettings;
import io.lazuli.backup.service.ScheduledBackups;
import io.lazuli.kernel.CronSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduledBackupsTest {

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
        return ScheduledBackups.backUpAndPrune(new ScheduleSettings("nightly", CronSchedule.parse("0 3 * * *", ZoneOffset.UTC),
                this::destination, new BackupRequest(List.of(), Optional.empty(), 0), 2), EmptyCloud::new);
    }

    private Destination destination() {
        return Destination.of(folder.toString(), Optional.empty());
    }

    private static final class EmptyCloud implements Checkpoint {

        @Override
        public Info info() {
            return new Info("home", Instant.EPOCH, Instant.EPOCH, List.of());
        }

        @Override
        public Page<Item> items(ItemKind kind, String account, String cursor) {
            return Page.last(List.of());
        }

        @Override
        public Page<Entry> entries(Item item, String cursor) {
            throw new AssertionError("there is no item");
        }

        @Override
        public byte[] read(ItemKind kind, Content content, long offset) {
            throw new AssertionError("there is no content");
        }

        @Override
        public void renew() {}

        @Override
        public void close() {}
    }
}
