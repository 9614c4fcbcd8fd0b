package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.RestoreRequest.ItemName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The project team has the database books, and the deployment site that names it. */
class DatabaseItemsTest extends RepositoryFixture {

    private static final ItemName BOOKS = new ItemName(ItemKind.DATABASE, "books");

    private final RestoreOptions restoreOptions = new RestoreOptions();

    @BeforeEach
    void fill() {
        cloud.put(ItemKind.PROJECT, "", "team", List.of());
        cloud.put(ItemKind.DATABASE, "", "books", rows("piece", 20));
        cloud.put(ItemKind.DEPLOYMENT, "", "site", List.of());
        cloud.items.get("DATABASE//books").item().properties().put(Item.PROJECT, "team");
        cloud.items.get("DEPLOYMENT//site").item().properties().put(Item.PROJECT, "team").putArray(Item.DATABASES).add("books");
    }

    @Test
    void aDeploymentFollowsItsDatabaseWhichIsReplacedOnlyByName() {
        backup();
        MemoryCloud target = empty();
        List<String> calls = new CopyOnWriteArrayList<>();
        target.before = calls::add;
        restoreOptions.items = List.of(new ItemName(ItemKind.DEPLOYMENT, "site"));
        restoreOptions.into(target);
        assertEquals(List.of("finish team", "finish books", "finish site"),
                calls.stream().filter(call -> call.startsWith("finish")).toList());
        restoreOptions.replace = true;
        assertEquals(Set.of(ItemKind.DEPLOYMENT), restoreOptions.into(target).restored().keySet());
        restoreOptions.items = List.of(restoreOptions.items.getFirst(), BOOKS);
        assertEquals(Set.of(ItemKind.DATABASE, ItemKind.DEPLOYMENT), restoreOptions.into(target).restored().keySet());
    }

    @Test
    void aDatabaseUnderANewNameBringsItsProject() {
        backup();
        restoreOptions.items = List.of(BOOKS);
        restoreOptions.as = "old-books";
        assertEquals(Set.of("PROJECT//team", "DATABASE//old-books"), restoreOptions.data().keySet());
        restoreOptions.accounts = List.of("shop");
        assertRefused("name only one", restoreOptions::data);
    }

    @Test
    void aPartialRestoreIsForOneDatabaseUnderANewNameAndReplacesNothing() {
        backup();
        restoreOptions.partial = true;
        assertRefused("a partial restore", restoreOptions::data);
        restoreOptions.items = List.of(BOOKS);
        assertRefused("a partial restore", restoreOptions::data);
        restoreOptions.as = "books";
        assertRefused("a partial restore", restoreOptions::data);
        restoreOptions.as = "old-books";
        assertEquals(List.of(), restoreOptions.into(empty()).missing());
        restoreOptions.replace = true;
        assertRefused("a partial restore", restoreOptions::data);
    }

    @Test
    void aDumpThatBreaksOffIsBegunAgain() {
        AtomicInteger pages = new AtomicInteger();
        failPagesOfBooks(() -> pages.incrementAndGet() == 3);
        assertEquals(Map.of(), backup().generation().gaps());
        assertEquals(cloud.data(), restoreOptions.data());
    }

    @Test
    void aDatabaseThatWaitsLeavesAGapThatNeitherRestoreNorRemovalOverlooks() {
        String whole = backup().generation().id();
        failPagesOfBooks(() -> true);
        backup();
        Generation newest = backup().generation();
        assertEquals("database books (it waits)", newest.describeGaps());
        on(destination).prune(1, QUIET);
        assertEquals(List.of(whole, newest.id()), generations(destination));
        assertRefused("--except database:books", restoreOptions::data);
        restoreOptions.except = List.of("database:books");
        assertEquals(cloud.data().size() - 1, restoreOptions.data().size());

        failPagesOfBooks(() -> false);
        String mended = backup().generation().id();
        on(destination).prune(1, QUIET);
        assertEquals(List.of(mended), generations(destination));
    }

    @Test
    void aRestoreWaitsForHoursWhileTheCloudWorks() {
        backup();
        MemoryCloud target = empty();
        AtomicInteger hours = new AtomicInteger();
        target.before = call -> {
            if (call.equals("write") && hours.incrementAndGet() < 4) {
                ticker.sleep(Duration.ofHours(1));
                throw new BackupException(Reason.WORKING, "it builds an index");
            }
        };
        restoreOptions.items = List.of(BOOKS);
        assertEquals(20, restoreOptions.into(target).restored().get(ItemKind.DATABASE).entries());
    }

    private void failPagesOfBooks(BooleanSupplier fails) {
        cloud.before = call -> {
            if (call.equals("dump books") && fails.getAsBoolean()) {
                throw new BackupException(Reason.FAILED, "it waits");
            }
        };
    }
}
