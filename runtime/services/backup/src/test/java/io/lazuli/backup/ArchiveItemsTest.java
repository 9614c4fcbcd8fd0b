package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.RestoreRequest.ItemName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The project team has the database books, with its archive and that of a predecessor. The database gone has only an archive. */
class ArchiveItemsTest extends RepositoryFixture {

    private static final Set<String> OF_BOOKS = Set.of("ARCHIVE//books/1f", "ARCHIVE//books/2e");
    private static final Set<String> OF_GONE = Set.of("ARCHIVE//gone/3d");

    private final RestoreOptions restoreOptions = new RestoreOptions();

    @BeforeEach
    void fill() {
        cloud.put(ItemKind.PROJECT, "", "team", List.of());
        cloud.put(ItemKind.DATABASE, "", "books", rows("piece", 2));
        List.of("books/1f", "books/2e", "gone/3d").forEach(name -> cloud.put(ItemKind.ARCHIVE, "", name, blobs(cloud, 3)));
        List.of("DATABASE//books", "ARCHIVE//books/1f", "ARCHIVE//books/2e")
                .forEach(key -> cloud.items.get(key).item().properties().put(Item.PROJECT, "team"));
        cloud.items.get("DEPLOYMENT//web").item().properties().putArray(Item.DATABASES).add("books");
        backup();
    }

    @Test
    void archivesComeWithTheirProjectButWithTheirDatabaseOnlyIfAskedFor() {
        assertEquals(cloud.data(), restoreOptions.data());
        assertEquals(Set.of(), archivesWith(ItemKind.DATABASE, "books"));
        assertEquals(OF_BOOKS, archivesWith(ItemKind.PROJECT, "team"));
        assertEquals(Set.of(), archivesWith(ItemKind.DEPLOYMENT, "web"));
        restoreOptions.as = "old";
        assertEquals(Set.of(), archivesWith(ItemKind.DATABASE, "books"));
        restoreOptions.items = List.of(new ItemName(ItemKind.DATABASE, "books"), new ItemName(ItemKind.ARCHIVE, "books"));
        assertEquals(
                Set.of("PROJECT//team", "DATABASE//old", "ARCHIVE//old/1f", "ARCHIVE//old/2e"), restoreOptions.data().keySet());
    }

    @Test
    void archivesCanBeRestoredAloneAndBringTheirProject() {
        assertRefused("--archive gone", () -> archivesWith(ItemKind.DATABASE, "gone"));
        assertRefused("holds no archive 'went'", () -> archivesWith(ItemKind.ARCHIVE, "went"));
        assertEquals(OF_GONE, archivesWith(ItemKind.ARCHIVE, "gone"));
        restoreOptions.items = List.of(new ItemName(ItemKind.ARCHIVE, "books"));
        restoreOptions.as = "old";
        assertEquals(Set.of("PROJECT//team", "ARCHIVE//old/1f", "ARCHIVE//old/2e"), restoreOptions.data().keySet());
    }

    @Test
    void archivesAreLeftOutByThemselvesOrWithTheirOwner() {
        for (String name : List.of("archive:books", "database:books", "project:team")) {
            restoreOptions.except = List.of(name);
            assertEquals(OF_GONE, archives(), name);
        }
        restoreOptions.except = List.of("archive:books/1f", "archive:books/2e");
        assertEquals(OF_GONE, archives());
        restoreOptions.except = List.of("archive");
        assertEquals(Set.of(), archives());
        assertTrue(restoreOptions.data().containsKey("DATABASE//books"));
        restoreOptions.except = List.of("archive:book");
        assertRefused("there is no archive:book", restoreOptions::data);
    }

    @Test
    void anArchiveThatTheCloudHasIsNoObstacleAndIsRestoredAgainOnlyByName() {
        cloud.items.remove("DATABASE//books");
        restoreOptions.items = List.of(new ItemName(ItemKind.PROJECT, "team"));
        assertEquals(List.of("books"), restoreOptions.into(cloud).keptArchives());
        restoreOptions.replace = true;
        assertEquals(List.of(), restoreOptions.into(cloud).archives());
        restoreOptions.items = List.of(new ItemName(ItemKind.ARCHIVE, "books"));
        assertEquals(List.of("books"), restoreOptions.into(cloud).archives());
    }

    @Test
    void aLostBlobOfAnArchiveCostsOnlyThatArchiveItsBackup() {
        cloud.put(ItemKind.ARCHIVE, "", "gone/3d", blobs(cloud, 20));
        cloud.before = call -> {
            if (call.equals("read")) {
                throw new BackupException(Reason.BUSY, "no copy is left");
            }
        };
        assertEquals(Map.of("archive gone/3d", "no copy is left"), backup().generation().gaps());
        assertWhole(destination);
        assertEquals(OF_BOOKS, archives());
        assertRefused("this generation lacks its data", () -> archivesWith(ItemKind.ARCHIVE, "gone"));
    }

    @Test
    void anArchiveWithAnObstacleIsLeftOutAndNamedUnlessItWasAskedFor() {
        List.of("DATABASE//books", "ARCHIVE//books/1f", "ARCHIVE//books/2e").forEach(cloud.items::remove);
        cloud.obstacles.put("books/1f", "no archives here");
        restoreOptions.items = List.of(new ItemName(ItemKind.ARCHIVE, "books"));
        assertRefused("no archives here", () -> restoreOptions.into(cloud));
        restoreOptions.items = List.of(new ItemName(ItemKind.PROJECT, "team"));
        assertEquals(Map.of("books/1f", "no archives here"), restoreOptions.into(cloud).leftOutArchives());
        assertEquals(List.of("ARCHIVE//books/2e", "DATABASE//books"),
                cloud.items.keySet().stream().filter(key -> key.contains("books")).sorted().toList());
    }

    private Set<String> archivesWith(ItemKind kind, String name) {
        restoreOptions.items = List.of(new ItemName(kind, name));
        return archives();
    }

    private Set<String> archives() {
        return restoreOptions.data().keySet().stream().filter(key -> key.startsWith("ARCHIVE")).collect(Collectors.toSet());
    }
}
