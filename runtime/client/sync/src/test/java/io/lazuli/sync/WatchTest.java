package io.lazuli.sync;

import static io.lazuli.sync.SyncEvent.Kind.COPIED;
import static io.lazuli.sync.SyncEvent.Kind.DELETED_LOCAL;
import static io.lazuli.sync.SyncEvent.Kind.DOWNLOADED;
import static io.lazuli.sync.SyncEvent.Kind.IDLE;
import static io.lazuli.sync.SyncEvent.Kind.NOTICE;
import static io.lazuli.sync.SyncEvent.Kind.PROBLEM;
import static io.lazuli.sync.SyncEvent.Kind.UPLOADED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.sync.RemoteException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Runs that go on until they are stopped. */
class WatchTest extends TwoDevices {

    private final Set<Device.Watching> runs = new HashSet<>();

    @AfterEach
    void stop() {
        runs.forEach(Device.Watching::close);
    }

    @Test
    void savesRenamesAndDeletionsArriveAndTheirEchoCostsNoRequest() throws Exception {
        cloud.moves = false;
        watch(desk);
        watch(laptop);
        Path file = desk.write("old/deep/a", "first").root.resolve("old/deep/a");
        laptop.await(DOWNLOADED, "old/deep/a");
        Files.move(Files.writeString(file.resolveSibling("a~"), "second"), file, StandardCopyOption.ATOMIC_MOVE);
        laptop.await(DOWNLOADED, "old/deep/a");
        desk.await(UPLOADED, "old/deep/a");
        desk.await(UPLOADED, "old/deep/a");
        Files.move(desk.root.resolve("old"), desk.root.resolve("new"));
        desk.await(COPIED, "new/deep/a");
        laptop.await(DELETED_LOCAL, "old/deep/a");
        desk.write("new/deep/b", "third");
        laptop.await(DOWNLOADED, "new/deep/b");
        stop();
        assertEquals("second", laptop.texts().get("new/deep/a"));
        assertEquals(List.of(), desk.requests("download"));
        assertEquals(List.of(), desk.requests("stat"));
        assertEquals(List.of(), laptop.requests("upload"));
    }

    @Test
    void aLargeTransferHoldsUpNoSmallFileAndIsStoppedWithTheRun() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        desk.write("large", LARGE).hook = (request, name) -> {
            if (request.equals("upload") && name.equals("large")) {
                started.countDown();
                assertThrows(InterruptedException.class, new Semaphore(0)::acquire);
                throw new RemoteException(Reason.UNREACHABLE, "interrupted");
            }
        };
        runs.add(desk.watch());
        assertTrue(started.await(Device.PATIENCE_SECONDS, TimeUnit.SECONDS));
        desk.write("small", "s").await(UPLOADED, "small");
        stop();
        assertEquals(Map.of("small", "s"), cloud.texts());
    }

    @Test
    void aCloudThatIsAwayIsTriedUntilItIsBack() throws Exception {
        watch(desk);
        desk.hook = (request, name) -> {
            throw new RemoteException(Reason.UNREACHABLE, "away");
        };
        desk.write("a", "a").await(NOTICE, "");
        desk.hook = (request, name) -> {};
        desk.await(UPLOADED, "a");
    }

    @Test
    void aRunOutlastsADiskThatIsTooFullForItsState() throws Exception {
        desk.beforeStep = () -> {
            throw new UncheckedIOException(new IOException(new SQLiteException("full", SQLiteErrorCode.SQLITE_FULL)));
        };
        runs.add(desk.watch());
        desk.await(PROBLEM, StateFolder.NAME);
        desk.beforeStep = () -> {};
        cloud.put("a", "a");
        desk.await(DOWNLOADED, "a");
    }

    @Test
    void aCursorThatExpiresMeanwhileMeansAListing() throws Exception {
        watch(desk);
        synchronized (cloud) {
            cloud.put("a", "a");
            cloud.expireCursors();
        }
        desk.await(DOWNLOADED, "a");
        desk.write("b", "b").await(UPLOADED, "b");
    }

    @Test
    void newPatternsHoldAtOnceAndDroppedOnesEnd() throws Exception {
        desk.write(Ignores.FILE, "a\n").write("a", "a");
        watch(desk);
        desk.write(Ignores.FILE, "b\n").write("b", "b").await(UPLOADED, "a");
        desk.await(IDLE, "");
        assertEquals(Set.of(Ignores.FILE, "a"), cloud.texts().keySet());
    }

    @Test
    void aProblemIsToldAndASecondRunIsRefused() throws Exception {
        watch(desk);
        Files.createSymbolicLink(desk.root.resolve("link"), dir);
        assertEquals("it is a link, and links are not synced", desk.await(PROBLEM, "link").detail());
        assertTrue(FolderSync.status(desk.root).orElseThrow().running());
        assertTrue(assertThrows(IOException.class, desk::once).getMessage().endsWith("is being synced already"));
    }

    @Test
    void eventsThatOverflowNameTheirFolder() throws Exception {
        Path folder = Files.createDirectory(desk.root.resolve("folder"));
        Semaphore woken = new Semaphore(0);
        try (Watcher watcher = new Watcher(desk.root, woken::release, notice -> {})) {
            watcher.start();
            watcher.watch("folder/");
            Set<String> names = new HashSet<>();
            for (int i = 0; !names.contains("folder"); names.addAll(watcher.take())) {
                assertTrue(i < 50_000, "no overflow");
                // While its monitor is held, the watcher takes no events.
                synchronized (watcher) {
                    for (int end = i + 1000; i < end; i++) {
                        Files.createFile(folder.resolve("f" + i));
                    }
                }
                assertTrue(woken.tryAcquire(Device.PATIENCE_SECONDS, TimeUnit.SECONDS));
            }
        }
    }

    private void watch(Device device) throws InterruptedException {
        runs.add(device.watch());
        device.await(IDLE, "");
    }
}
