package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.Gzip;
import io.lazuli.backup.work.Interrupts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest extends RepositoryFixture {

    @Test
    void aFolderGivesBackAllThatTheCloudHad(@TempDir Path folder) throws Exception {
        setPhotos(List.of(blob("film", cloud.content(bytes(Pieces.PART_BYTES + 1)), cloud.content(bytes(1)))));
        try (Destination place = Destination.of(folder.resolve("a/b").toString(), Optional.empty())) {
            BackupResult result = backup(cloud, place);

            assertEquals(cloud.data(), restored(place, null));
            assertWhole(place);
            assertEquals(List.of(result.generation()), on(place).list().generations());
            assertEquals(100, result.generation().totals().get(ItemKind.TABLE).entries());
            assertEquals("home", new ObjectMapper().readTree(new ObjectMapper().writeValueAsString(result))
                    .at("/generation/cloud").asText());
        }
    }

    @Test
    void whatHasNotChangedTravelsOnce() {
        List<Entry> rows = rows("order", 3000);
        cloud.put(ItemKind.TABLE, "shop", "Orders", rows);
        BackupResult first = backup();
        cloud.readBytes.set(0);
        List<Entry> changed = new ArrayList<>(rows);
        changed.add(10, rows("new", 1).getFirst());
        cloud.put(ItemKind.TABLE, "shop", "Orders", changed);

        BackupResult second = backup();

        assertEquals(0, cloud.readBytes.get());
        assertTrue(second.writtenBytes() < first.writtenBytes() / 10, second + " after " + first);
        assertEquals(cloud.data(), restored(destination, null));
    }

    @Test
    void aBackupThatDiesAtAnyWriteGoesOnWithoutSendingAgainWhatHasArrived() {
        for (int last = 0; ; last++) {
            MemoryDestination place = new MemoryDestination(ticker);
            AtomicInteger left = new AtomicInteger(last);
            try {
                backup(cloud, place.view(call -> {
                    if (call.matches("(write|delete) .*") ? left.decrementAndGet() < 0 : left.get() < 0) {
                        throw MemoryDestination.failure();
                    }
                }));
            } catch (BackupException e) {
                assertEquals(MemoryDestination.failure().getMessage(), e.getMessage());
            }
            generations(place).forEach(id -> assertEquals(cloud.data(), restored(place, id)));
            ticker.sleep(RunLock.LEASE.multipliedBy(2));
            assertEquals("", on(place).prune(1, QUIET).deferred());
            Catalog arrived = Catalog.load(place);
            long missing = photos().stream().filter(blob -> arrived.copies(Pieces.part(blob.contents().getFirst(), 0)).isEmpty())
                    .count();
            cloud.readBytes.set(0);

            backup(cloud, place);

            assertTrue(cloud.readBytes.get() <= (missing + 1) * BLOB_BYTES, "after write " + last);
            assertEquals(cloud.data(), restored(place, null));
            assertEquals(List.of(), place.names("unfinished"));
            assertEquals(0, cloud.openCheckpoints.get());
            if (left.get() >= 0) {
                return;
            }
        }
    }

    @Test
    void bytesThatCannotBeReadFailTheBackupAndTheirBlobIsNamed() {
        backup();
        cloud.put(ItemKind.CONTAINER, "shop", "damaged",
                List.of(new Entry("summer.jpg", TransferJson.object(), List.of(cloud.content(new byte[1])))));
        cloud.before = call -> {
            if (call.equals("read")) {
                throw new BackupException(Reason.BUSY, "no copy");
            }
        };

        assertEquals("container shop/damaged: the bytes of 'summer.jpg' cannot be read (no copy);"
                + " 'lazuli blob lost' tells whether they are lost",
                assertThrows(BackupException.class, this::backup).getMessage());
    }

    @Test
    void aBusyCloudIsAskedAgainAndALostCheckpointIsTakenAgain() {
        AtomicInteger reads = new AtomicInteger();
        AtomicInteger checkpoints = new AtomicInteger();
        cloud.before = call -> {
            int read = call.equals("read") ? reads.incrementAndGet() : 0;
            if ((call.equals("checkpoint") && checkpoints.incrementAndGet() == 1) || read == 2) {
                throw new BackupException(Reason.BUSY, "no leader");
            }
            if (read == 12) {
                throw new BackupException(Reason.GONE, "a node was killed");
            }
        };

        backup();

        assertEquals(3, checkpoints.get());
        assertEquals(0, cloud.openCheckpoints.get());
        assertEquals(cloud.data(), restored(destination, null));
    }

    @Test
    void whatNoRestoreCouldReadFailsTheBackup() {
        String text = "x".repeat(TransferLimits.MAX_ENTRY_BYTES + 1);
        cloud.put(ItemKind.DEPLOYMENT, "", "web", List.of(new Entry("event", TransferJson.object().put("text", text))));
        assertRefused("deployment web: event has", this::backup);

        cloud.put(ItemKind.DEPLOYMENT, "", "web", List.of());
        cloud.items.get("DEPLOYMENT//web").item().properties().put("text", text);
        assertRefused("deployment web: its definition has", this::backup);

        assertRefused("too many entries", () -> Gzip.compress(new byte[Gzip.MAX_PLAIN_BYTES + 1]));
        assertEquals(List.of(), generations(destination));
    }

    @Test
    void triesAreBounded() {
        for (Reason reason : List.of(Reason.BUSY, Reason.GONE)) {
            cloud.before = call -> {
                if (call.equals("entries")) {
                    throw new BackupException(reason, "no leader");
                }
            };
            assertEquals(reason, assertRefused("no leader", this::backup).reason());
        }
        assertEquals(List.of(), generations(destination));
        assertEquals(0, cloud.openCheckpoints.get());
    }

    @Test
    void checkpointAndLockAreRenewedWhileTheCloudIsSlow() {
        CountDownLatch renewals = new CountDownLatch(2);
        CountDownLatch lockWrites = new CountDownLatch(3);
        AtomicBoolean hasFailed = new AtomicBoolean();
        cloud.before = call -> {
            if (call.equals("renew") && !hasFailed.getAndSet(true)) {
                throw new BackupException(Reason.BUSY, "no leader");
            } else if (call.equals("renew")) {
                renewals.countDown();
            } else if (call.equals("read")) {
                await(renewals);
                await(lockWrites);
            }
        };
        Destination watched = destination.view(call -> {
            if (call.startsWith("write locks/")) {
                lockWrites.countDown();
            }
        });

        new Repository(watched, new Tuning(PACK_BYTES, 1024, 10, Duration.ofMillis(5), ticker))
                .backup(cloud, new BackupRequest(List.of(), Optional.empty(), 0), QUIET);

        assertEquals(List.of(), destination.names("locks"));
    }

    @Test
    void anInterruptGivesUpLockAndCheckpoint() {
        Thread caller = Thread.currentThread();
        AtomicBoolean isSent = new AtomicBoolean();
        cloud.before = call -> {
            if (call.equals("read")) {
                if (!isSent.getAndSet(true)) {
                    caller.interrupt();
                }
                await(new CountDownLatch(1));
            }
        };

        BackupException failure = assertThrows(BackupException.class, this::backup);

        assertTrue(Thread.interrupted());
        assertEquals("interrupted", failure.getMessage());
        assertEquals(0, cloud.openCheckpoints.get());
        assertEquals(List.of(), destination.names("locks"));
    }

    @Test
    void aSelectionHasOnlyItsAccounts() {
        backup("wiki");

        assertEquals(Set.of("ACCOUNT/wiki/wiki", "QUEUE/wiki/jobs"), restored(destination, null).keySet());
        assertRefused("no account 'wikki'", () -> backup("wikki"));
    }

    @Test
    void theRateIsKept() {
        long rate = 1000;
        BackupResult result = on(destination).backup(cloud, new BackupRequest(List.of(), Optional.empty(), rate), QUIET);

        assertTrue(ticker.hasPassed(Duration.ofSeconds(result.readBytes() / rate - 1), 0));
    }

    @Test
    void secretsAreEncryptedOrLeftOut() {
        Generation encrypted = backup().generation();
        Generation bare = on(destination).backup(cloud, new BackupRequest(List.of(), Optional.empty(), 0), QUIET).generation();

        assertEquals(Generation.Secrets.ENCRYPTED, encrypted.secrets());
        assertEquals(Generation.Secrets.OMITTED, bare.secrets());
        Catalog catalog = Catalog.load(destination);
        for (Manifests.Found found : Manifests.read(destination).readable()) {
            found.manifest().listsOf(ItemKind.ACCOUNT).forEach(list ->
                    Pieces.forEachLine(catalog, list, line -> assertFalse(line.json().toString().contains("secret of"))));
        }
        assertEquals(
                List.of("account shop", "account wiki", "deployment web"), new RestoreOptions().into(empty()).withoutSecrets());
        assertNotEquals(cloud.data(), restored(destination, bare.id()));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
    }
}
