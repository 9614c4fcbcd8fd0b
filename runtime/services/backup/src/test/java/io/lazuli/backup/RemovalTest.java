package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.ItemKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemovalTest extends RepositoryFixture {

    @Test
    void generationsAreCountedForEachCloudAndSelection() {
        String oldest = backup().generation().id();
        String whole = backup().generation().id();
        String other = backup(filled("other"), destination).generation().id();
        String oldPart = backup("wiki").generation().id();
        String part = backup("wiki").generation().id();

        PruneResult result = on(destination).prune(1, QUIET);

        assertEquals(List.of(oldest, oldPart), result.removed());
        assertEquals(3, result.keptGenerations());
        assertEquals(List.of(whole, other, part), generations(destination));
        assertWhole(destination);
    }

    @Test
    void theLastBackupStaysAlsoBesideOneFromAClockThatWasAhead() {
        FakeTicker ahead = new FakeTicker();
        ahead.sleep(Duration.ofDays(400));
        String future = backup(new MemoryCloud("home", ahead), destination).generation().id();
        backup();
        String last = backup().generation().id();

        on(destination).prune(1, QUIET);

        assertEquals(List.of(last, future), generations(destination));
        assertEquals(cloud.data(), restored(destination, last));
    }

    @Test
    void packsThatAreMostlyDeadGiveUpTheirRoom() {
        setPhotos(blobs(cloud, 100));
        twoGenerations();
        destination.write("packs/holiday.tar", new byte[1]);
        long before = destination.packBytes();

        PruneResult result = on(destination).prune(1, QUIET);

        MemoryDestination fresh = new MemoryDestination(ticker);
        backup(cloud, fresh);
        assertTrue(destination.packBytes() < 2 * fresh.packBytes(), destination.packBytes() + " for " + fresh.packBytes());
        assertEquals(before - destination.packBytes(), result.freedBytes());
        assertEquals(cloud.data(), restored(destination, null));
        assertTrue(destination.files.containsKey("packs/holiday.tar"));
        assertEquals(List.of(), destination.names("retired"));
    }

    @Test
    void smallPacksAreJoined() {
        for (int i = 0; i <= RemovalPlan.MAX_SMALL_PACKS; i++) {
            cloud.put(ItemKind.QUEUE, "wiki", "jobs", rows("job" + i, 1));
            backup("wiki");
        }
        int before = destination.names("packs").size();

        new Repository(destination).prune(100, QUIET);

        assertTrue(before > RemovalPlan.MAX_SMALL_PACKS);
        assertEquals(1, destination.names("packs").size());
        assertWhole(destination);
    }

    @Test
    void thePacksOfAnInterruptedBackupAreSparedForAWeek() {
        assertThrows(BackupException.class, () -> backup(cloud, destination.view(call -> {
            if (call.startsWith("write generations/")) {
                throw MemoryDestination.failure();
            }
        })));
        ticker.sleep(Removal.MAX_UNFINISHED_AGE.minusHours(1));
        assertEquals(0, on(destination).prune(1, QUIET).freedBytes());

        ticker.sleep(Removal.MAX_UNFINISHED_AGE);
        on(destination).prune(1, QUIET);

        assertEquals(Map.of(), destination.files);
    }

    @Test
    void aRunningRestoreKeepsItsGenerationAndItsPacks() {
        Map<String, String> old = cloud.data();
        RestoreOptions restoreOptions = new RestoreOptions();
        restoreOptions.generation = twoGenerations();
        MemoryCloud target = empty();
        target.before = call -> {
            if (call.equals("begin Orders")) {
                assertTrue(on(destination).prune(1, QUIET).deferred().contains("restore"));
            }
        };

        restoreOptions.into(target);

        assertEquals(old, target.data());
    }

    @Test
    void aLockOfAnotherMachineCountsUntilItsLeaseHasRunOut() {
        twoGenerations();
        destination.write("locks/removal-" + RunLock.newRun() + "-" + RunLock.newRun() + "-1", new byte[0]);
        assertEquals(List.of(), on(destination).prune(1, QUIET).removed());

        ticker.sleep(RunLock.LEASE.plusSeconds(1));

        assertEquals(1, on(destination).prune(1, QUIET).removed().size());
        assertEquals(List.of(), destination.names("locks"));
    }

    @Test
    void aRemovalThatDiesAtAnyCallLosesNothingAndTheNextOneEndsIt() {
        twoGenerations();
        for (int last = 0; ; last++) {
            MemoryDestination place = destination.copy();
            AtomicInteger left = new AtomicInteger(last);
            try {
                on(place.view(call -> {
                    if (left.decrementAndGet() < 0) {
                        throw MemoryDestination.failure();
                    }
                })).prune(1, QUIET);
            } catch (BackupException e) {
                assertEquals(MemoryDestination.failure().getMessage(), e.getMessage());
            }
            assertWhole(place);
            ticker.sleep(RunLock.LEASE.multipliedBy(2));

            assertEquals("", on(place).prune(1, QUIET).deferred());

            assertEquals(cloud.data(), restored(place, null));
            assertTrue(place.packBytes() < destination.packBytes());
            assertEquals(List.of(), place.names("retired"));
            if (left.get() >= 0) {
                return;
            }
        }
    }

    @Test
    void aRemovalThatPausesAtAnyCallLosesNothingOfABackupMeanwhile() {
        List<Entry> old = photos();
        twoGenerations();
        setPhotos(old);

        pauseAtEachCall(place -> on(place).prune(1, QUIET), place -> backup(cloud, place));
    }

    @Test
    void aRemovalThatPausesAtAnyCallLosesNothingToAnotherRemoval() {
        twoGenerations();

        pauseAtEachCall(place -> on(place).prune(1, QUIET), place -> on(place).prune(1, QUIET));
    }

    @Test
    void aBackupThatPausesAtAnyCallLosesNothingToARemovalMeanwhile() {
        List<Entry> old = photos();
        twoGenerations();
        setPhotos(old);

        pauseAtEachCall(place -> backup(cloud, place), place -> on(place).prune(1, QUIET));
    }

    /** The pause outlasts the lock and the note of an unfinished backup. */
    private void pauseAtEachCall(Consumer<MemoryDestination> paused, Consumer<MemoryDestination> meanwhile) {
        Lock allThreads = new ReentrantLock();
        for (int pause = 0; ; pause++) {
            MemoryDestination place = destination.copy();
            AtomicInteger left = new AtomicInteger(pause);
            paused.accept(place.view(call -> {
                allThreads.lock();
                try {
                    if (left.getAndDecrement() == 0) {
                        ticker.sleep(Removal.MAX_UNFINISHED_AGE.multipliedBy(2));
                        meanwhile.accept(place);
                    }
                } finally {
                    allThreads.unlock();
                }
            }));
            if (left.get() >= 0) {
                assertTrue(pause > 10, "too few calls");
                return;
            }
            assertWhole(place);
            assertEquals(cloud.data(), restored(place, null), "paused at call " + pause);
        }
    }

    /** The second has every fourth blob of the first, whose id is returned. */
    private String twoGenerations() {
        String first = backup().generation().id();
        List<Entry> all = photos();
        setPhotos(IntStream.range(0, all.size() / 4).mapToObj(i -> all.get(4 * i)).toList());
        backup();
        return first;
    }
}
