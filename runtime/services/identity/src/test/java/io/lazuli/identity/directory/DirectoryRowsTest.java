package io.lazuli.identity.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.identity.directory.Fact.Group;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.service.keys.Keyring;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The stored form of the directory. */
class DirectoryRowsTest {

    private final MemoryRowStore store = new MemoryRowStore();
    private final DirectoryRows rows = new DirectoryRows(store, Keyring.NONE);

    @Test
    void readersThatLookAtAnyTimesSeeWhatWasWritten() {
        Random random = new Random(TestSeed.get());
        Map<String, Group> expected = new TreeMap<>();
        Directory[] readers = {Directory.EMPTY, Directory.EMPTY, Directory.EMPTY, Directory.EMPTY};
        int[] oneLookIn = {1, 1, 20, 2 * DirectoryRows.LOG_LENGTH};
        for (int step = 0; step < 3 * DirectoryRows.LOG_LENGTH; step++) {
            // Some changes are too large for the log.
            int length = random.nextInt(100) == 0 ? 40_000 : 1;
            List<Group> groups = random.ints(2, 0, 20).distinct()
                    .mapToObj(n -> new Group("id/" + n, "g" + n, "ü".repeat(length), random.nextLong())).toList();
            boolean deletes = random.nextInt(3) == 0;
            rows.change(() -> rows.read(readers[0]), draft -> {
                groups.forEach(deletes ? group -> draft.delete(Group.class, group.id()) : draft::put);
                return null;
            });
            groups.forEach(group -> expected.compute(group.name(), (name, before) -> deletes ? null : group));
            for (int i = 0; i < readers.length; i++) {
                if (random.nextInt(oneLookIn[i]) == 0) {
                    readers[i] = rows.read(readers[i]);
                    assertEquals(List.copyOf(expected.values()), readers[i].all(Group.class).toList());
                }
            }
        }
        assertEquals(DirectoryRows.LOG_LENGTH, new FencedRows(store, DirectoryRows.PARTITION).scan("l/", "l0").count());
    }

    @Test
    void aWriterThatIsOvertakenDecidesAgain() {
        DirectoryRows other = new DirectoryRows(store, Keyring.NONE);
        AtomicInteger tries = new AtomicInteger();
        ApiException taken = assertThrows(ApiException.class, () -> rows.change(() -> rows.read(Directory.EMPTY), draft -> {
            if (tries.incrementAndGet() == 2) {
                other.change(() -> other.read(Directory.EMPTY), first -> first.create(new Group("1", "staff", "", 0)));
            }
            return draft.create(new Group("2", "staff", "", 0));
        }));
        assertEquals("GroupExists", taken.code());
        assertEquals(List.of("1"), rows.read(Directory.EMPTY).all(Group.class).map(Group::id).toList());
    }

    @Test
    void noSignOutIsForgottenWhenThereAreTooMany() {
        SessionValidity validity = SessionValidity.first("id", 0);
        for (long session = 200; session > 0; session -= 2) {
            validity = validity.ending(session);
        }
        for (long session = 200; session > 0; session -= 2) {
            assertTrue(validity.hasEnded(session));
        }
        assertFalse(validity.hasEnded(199));
    }
}
