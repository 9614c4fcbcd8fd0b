package io.lazuli.storage.chunk.local;

import static io.lazuli.storage.chunk.local.TestChunks.append;
import static io.lazuli.storage.chunk.local.TestChunks.await;
import static io.lazuli.storage.chunk.local.TestChunks.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.moves.LocalSlots;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskStatusTest {

    private static final int MIB = 1 << 20;
    private static final DataDisk ROOMY = () -> 1L << 40;

    private final NodeWarnings warnings = new NodeWarnings();
    private final AtomicLong nowMillis = new AtomicLong();
    /** Passes between any two readings of the clock. */
    private volatile long syncMillis;
    private final Clock clock = new Clock() {
        @Override
        public long epochMillis() {
            return TestChunks.BEGAN_MILLIS;
        }

        @Override
        public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMillis.addAndGet(syncMillis));
        }
    };
    @TempDir
    private Path root;

    @Test
    void aDiskTellsItsRecordsAndItsGarbage() throws Exception {
        try (DiskChunks chunks = open("a", ROOMY)) {
            await(append(chunks, id(1, 1), new byte[5_000]));
            await(append(chunks, id(1, 2), new byte[10]));
            await(chunks.forget(id(1, 2)));
            chunks.lookAround();
            DiskStatus expected = new DiskStatus(root.resolve("a").toString(), DiskStatus.State.IN_USE, "",
                    FileSystemIdentity.of(root), ROOMY.freeBytes(), MIB, 8_192, 4_096);
            assertEquals(List.of(expected), chunks.disks());
        }
    }

    @Test
    void otherDevicesAndClonedMachinesAreOtherFileSystems() throws IOException {
        assertNotEquals(FileSystemIdentity.of(root), FileSystemIdentity.of(Path.of("/dev")));
        assertNotEquals(FileSystemIdentity.of(root, "one boot"), FileSystemIdentity.of(root, "another"));
        assertFalse(FileSystemIdentity.boot(root.resolve("absent")).isEmpty());
    }

    @Test
    void aSlowDiskIsNamedUntilItIsFastAgainAlthoughNobodyWrites() throws Exception {
        try (DiskChunks chunks = open("a", ROOMY); DiskChunks other = open("b", ROOMY)) {
            for (int i = 0; i < 9; i++) {
                assertEquals(List.of(), warnings.current());
                syncMillis = 500;
                await(append(chunks, id(1, i), new byte[10]));
                syncMillis = 0;
                poll(chunks, i % 3 == 2 ? 1 : 0);
            }
            syncMillis = 500;
            poll(chunks, 6);
            syncMillis = 0;
            poll(chunks, 2);
            other.lookAround();
            assertTrue(chunks.disks().getFirst().problem().startsWith("slow"));
            assertTrue(warnings.current().getFirst().contains(root.resolve("a") + " is slow"));

            poll(chunks, 3);
            assertEquals("", chunks.disks().getFirst().problem());
            assertEquals(List.of(), warnings.current());
        }
    }

    @Test
    void neitherLargeBatchesNorStallsMakeADiskSlow() {
        assertFalse(isSlowWith(8 * MIB, 400, 350, 400));
        assertFalse(isSlowWith(MIB, 3_000, 20, 900, 600, 50));
        assertTrue(isSlowWith(8 * MIB, 500, 500, 500));
    }

    @Test
    void aDiskThatKeepsFailingIsOfflineUntilItWorksAgain() throws Exception {
        try (DiskChunks chunks = open("a", ROOMY)) {
            Files.move(root.resolve("a"), root.resolve("away"));
            for (int i = 0; i < 3; i++) {
                assertEquals(DiskStatus.State.IN_USE, chunks.disks().getFirst().state());
                assertThrows(IOException.class, () -> poll(chunks, 1));
            }
            Files.move(root.resolve("away"), root.resolve("a"));
            assertEquals(DiskStatus.State.OFFLINE, chunks.disks().getFirst().state());
            assertTrue(warnings.current().getFirst().contains("keeps failing"));

            poll(chunks, 4);
            assertEquals(DiskStatus.State.IN_USE, chunks.disks().getFirst().state());
            assertEquals(List.of(), warnings.current());
        }
    }

    @Test
    void aFailingDiskConfirmsNothingButStillServes() throws Exception {
        ChunkSettings settings = ChunkSettings.of(ConfigFactory.load());
        SlotTable table = SlotTable.empty(new UUID(1, 1));
        List<ChunkId> ids = List.of(id(1, 1));
        try (DiskChunks chunks = open("a", ROOMY); PooledBuffers buffers = settings.buffers()) {
            LocalSlots slots = new LocalSlots(new NodeId("node-1"), chunks, buffers, settings.replication(), clock);
            slots.learn(table);
            await(append(chunks, ids.getFirst(), new byte[10]));
            assertEquals(ids, await(slots.confirm(table.cloudId(), table.version(), ids)));
            Files.move(root.resolve("a"), root.resolve("away"));
            for (int i = 0; i < 3; i++) {
                assertThrows(IOException.class, () -> poll(chunks, 1));
            }
            Files.move(root.resolve("away"), root.resolve("a"));

            assertEquals(List.of(), await(slots.confirm(table.cloudId(), table.version(), ids)));
            assertEquals(ids, await(slots.heldAmong(ids)));
            await(slots.copy(ids.getFirst(), true, buffers)).buffer().release();
        }
    }

    @Test
    void aFailedOpeningReleasesTheLockAndTheIndex() throws Exception {
        assertThrows(IllegalStateException.class, () -> open("a", () -> {
            throw new IllegalStateException("no disk");
        }));
        try (DiskChunks chunks = open("a", ROOMY)) {
            assertTrue(chunks.status().writable());
            assertEquals(List.of(), warnings.current(), "an index that is still locked would be made anew");
        }
    }

    private static boolean isSlowWith(long batchBytes, long... syncsMillis) {
        SyncHealth health = new SyncHealth();
        for (int seconds = 0; seconds < 60; seconds += 5) {
            for (long millis : syncsMillis) {
                health.synced(batchBytes, TimeUnit.MILLISECONDS.toNanos(millis));
            }
            health.poll(TimeUnit.SECONDS.toNanos(seconds));
        }
        return health.isSlow();
    }

    private void poll(DiskChunks chunks, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            nowMillis.addAndGet(5_000);
            chunks.lookAround();
        }
    }

    private DiskChunks open(String name, DataDisk disk) throws IOException {
        return new DiskChunks(root.resolve(name), TestChunks.settings(8 * MIB), clock, disk, warnings);
    }
}
