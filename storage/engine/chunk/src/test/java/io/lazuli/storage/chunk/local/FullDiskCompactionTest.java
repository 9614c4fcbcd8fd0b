package io.lazuli.storage.chunk.local;

import static io.lazuli.storage.chunk.local.TestChunks.await;
import static io.lazuli.storage.chunk.local.TestChunks.extents;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compaction on a disk whose extents are all open, and larger than the space between the reserves. */
class FullDiskCompactionTest {

    private static final int MIB = 1 << 20;
    private static final int CHUNK_BYTES = 250_000;
    private static final int RECORD_BYTES = RecordFormat.recordBytes(CHUNK_BYTES);
    private static final long RESERVE_BYTES = 64L * MIB;
    private static final long ROW_RESERVE_BYTES = 61L * MIB;

    private final Random random = new Random(TestSeed.get());
    private final ManualClock clock = new ManualClock(TestChunks.BEGAN_MILLIS);
    private final List<ChunkId> held = new ArrayList<>();
    private final AtomicLong leastFreeBytes = new AtomicLong(Long.MAX_VALUE);
    /** While not null, it gets a copy of the files after each move and each truncation. */
    private List<Path> crashes;
    private volatile long diskBytes;
    private int appended;
    @TempDir
    private Path root;
    private Path directory;
    private DiskChunks chunks;

    @AfterEach
    void close() {
        chunks.close();
    }

    @Test
    void theRoomThatMovesLeaveIsFilledAgainAndRowsKeepTheirs() throws Exception {
        openFull(60, 2);
        for (int percent : new int[] {10, 25, 70}) {
            forgetSome(60 * percent / 100);
            assertEquals(StorageErrorCode.SERVER_BUSY, fill());
            for (int retries = 0; fill() == StorageErrorCode.SERVER_BUSY; retries++) {
                assertTrue(retries < 20, "a full disk stays busy");
                clock.advanceMillis(1_000);
                chunks.compact();
            }
            assertTrue(held.size() >= 57, held.size() + " of 60");
        }
        assertTrue(leastFreeBytes.get() >= ROW_RESERVE_BYTES);
        assertSound(chunks);
    }

    @Test
    void databasesKeepTheirReserve() throws Exception {
        openFull(30, 1);
        long databaseReserveBytes = ROW_RESERVE_BYTES * 3 / 2;
        leaveFree(databaseReserveBytes + 2 * MIB);
        leastFreeBytes.set(Long.MAX_VALUE);
        forgetSome(4);
        compactWhenQuiet();
        assertEquals(26L * RECORD_BYTES, chunks.status().extentBytes());
        assertTrue(leastFreeBytes.get() >= databaseReserveBytes);
    }

    @Test
    void garbageThatTricklesInIsCompactedOnce() throws Exception {
        openFull(20, 1);
        for (int i = 0; i < 5; i++) {
            forgetSome(1);
            clock.advanceMillis(5_000);
            chunks.compact();
        }
        assertEquals(20, chunks.status().appends());
        compactWhenQuiet();
        assertEquals(15L * RECORD_BYTES, chunks.status().extentBytes());
        assertTrue(chunks.status().appends() <= 20 + 15);
    }

    @Test
    void aDiskThatOthersHaveFilledSaysSoAndCompactsWhenAChunkFits() throws Exception {
        openFull(8, 1);
        await(chunks.forget(held.removeFirst()));
        leaveFree(MIB);
        compactWhenQuiet();
        assertEquals(8, chunks.status().appends());
        assertEquals(StorageErrorCode.INSUFFICIENT_STORAGE, fill());
        leaveFree(10 * MIB);
        compactWhenQuiet();
        assertEquals(7L * RECORD_BYTES, chunks.status().extentBytes());
    }

    @Test
    void aCrashAtAnyStepLosesNothingAndReportsNoDamage() throws Exception {
        openFull(14, 1 + random.nextInt(2));
        await(chunks.forget(held.removeFirst()));
        forgetSome(2);
        assertEquals(StorageErrorCode.SERVER_BUSY, fill());
        List<Path> states = new ArrayList<>();
        crashes = states;
        chunks.compact();
        crashes = null;
        for (int i = states.size() - 1; i > 0; i--) {
            if (extentBytes(states.get(i)) < extentBytes(states.get(i - 1))) {
                // The index is flushed, and the file is not yet truncated or deleted.
                Path between = root.resolve("between-" + i);
                DiskChunksHistoryTest.copy(states.get(i).resolve("index"), between.resolve("index"));
                DiskChunksHistoryTest.copy(states.get(i).resolve("extents"), between.resolve("extents"));
                for (Path earlier : extents(states.get(i - 1))) {
                    Path later = between.resolve("extents").resolve(earlier.getFileName());
                    if (later.toFile().length() < Files.size(earlier)) {
                        Files.write(later, Files.readAllBytes(earlier));
                    }
                }
                states.add(between);
            }
        }
        assertTrue(states.getLast().toString().contains("between"), "nothing was compacted");
        for (Path state : states) {
            if (random.nextInt(4) == 0) {
                DurableFiles.deleteTree(state.resolve("index"));
            }
            try (DiskChunks restarted = new DiskChunks(state, settings(2), clock, () -> RESERVE_BYTES)) {
                restarted.compact();
                assertSound(restarted);
            }
        }
    }

    @Test
    void theLastExtentGivesItsRoomButNeitherItsNumberNorItsOffsets() throws Exception {
        openFull(3, 1);
        Path first = extents(directory).getFirst();
        forgetSome(3);
        chunks.compact();
        chunks.close();
        chunks = new DiskChunks(directory, settings(1), clock, this::freeBytes);
        fill();
        assertEquals(3, held.size());
        assertEquals(0, Files.size(first));
        chunks.compact();
        assertFalse(Files.exists(first));
    }

    @Test
    void aReadFollowsAChunkWhosePlaceWasTruncated() throws Exception {
        openFull(12, 1);
        PooledBuffers buffers = new PooledBuffers(4 * MIB, 10, 120_000);
        List<ChunkBuffer> taken = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            taken.add(await(buffers.take(MIB)));
        }
        CompletionStage<ChunkPart> waiting = chunks.read(held.getLast(), 0, MIB, buffers);
        // The only read thread has looked the chunk up before it gets to this.
        await(chunks.forget(held.remove(10)));
        compactWhenQuiet();
        assertEquals(7L * RECORD_BYTES, Files.size(extents(directory).getFirst()));
        taken.forEach(ChunkBuffer::release);
        assertArrayEquals(content(held.getLast()), TestChunks.take(await(waiting).buffer()));
        assertSound(chunks);
    }

    @Test
    void neitherADamagedHeaderNorDamagedContentIsTruncatedAway() throws Exception {
        openFull(12, 1);
        Path file = extents(directory).getFirst();
        TestChunks.flip(file, 11L * RECORD_BYTES + 9);
        TestChunks.flip(file, 5L * RECORD_BYTES + 200_000);
        ChunkId damaged = held.get(5);
        await(chunks.forget(held.removeFirst()));
        compactWhenQuiet();
        assertEquals(8L * RECORD_BYTES, Files.size(file));
        assertEquals(List.of(damaged), await(chunks.damaged(null, 10)));
        assertArrayEquals(Arrays.copyOf(content(damaged), Slices.BYTES), TestChunks.read(chunks, damaged, 1));
        assertArrayEquals(content(held.getLast()), TestChunks.read(chunks, held.getLast(), MIB));
    }

    @Test
    void aTailThatListsOnlySomeRecordsEndsBehindTheOthers() throws Exception {
        openFull(5, 1);
        Path copy = ChunkFile.copy(directory, root.resolve("copy"));
        try (Extents files = Extents.open(copy.resolve("extents"));
                ChunkIndex index = Recovery.run(copy.resolve("index"), files, settings(1)).index()) {
            ExtentTail tail = ExtentTail.read(files.last(), index, 2);
            assertEquals(held.subList(3, 5), tail.take(MIB).stream().map(ExtentTail.Live::id).toList());
            assertEquals(3L * RECORD_BYTES, tail.endBytes());
        }
    }

    private void openFull(int records, int lanes) throws IOException {
        directory = root.resolve("disk");
        diskBytes = RESERVE_BYTES + (long) records * RECORD_BYTES;
        chunks = new DiskChunks(directory, settings(lanes), clock, this::freeBytes);
        assertEquals(StorageErrorCode.INSUFFICIENT_STORAGE, fill());
        assertEquals(records, held.size());
        chunks.compact();
        assertFalse(chunks.status().writable());
    }

    /** Appends until the disk refuses. */
    private StorageErrorCode fill() {
        return assertThrows(StorageException.class, () -> {
            while (true) {
                ChunkId id = new ChunkId(0, TestChunks.BEGAN_MILLIS, 7, appended++);
                await(TestChunks.append(chunks, id, content(id)));
                held.add(id);
            }
        }).error();
    }

    private void forgetSome(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            await(chunks.forget(held.remove(random.nextInt(held.size()))));
        }
    }

    private void compactWhenQuiet() throws IOException {
        chunks.compact();
        clock.advanceMillis(60_000);
        chunks.compact();
    }

    private void assertSound(DiskChunks disk) throws Exception {
        for (ChunkId id : held) {
            assertArrayEquals(content(id), TestChunks.read(disk, id, MIB));
        }
        assertEquals(List.of(), await(disk.damaged(null, 10)));
    }

    private void leaveFree(long bytes) throws IOException {
        diskBytes = extentBytes(directory) + bytes;
    }

    private long freeBytes() throws IOException {
        if (crashes != null) {
            crashes.add(ChunkFile.copy(directory, root.resolve("crash-" + crashes.size())));
        }
        long freeBytes = diskBytes - extentBytes(directory);
        leastFreeBytes.accumulateAndGet(freeBytes, Math::min);
        return freeBytes;
    }

    private static long extentBytes(Path disk) throws IOException {
        return extents(disk).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static byte[] content(ChunkId id) {
        byte[] bytes = new byte[CHUNK_BYTES];
        new SplittableRandom(id.index()).nextBytes(bytes);
        return bytes;
    }

    private static LocalSettings settings(int lanes) {
        return new LocalSettings(512L * MIB, lanes, 64L * MIB, 4_096, 1, 1_000, MIB, MIB, RESERVE_BYTES, 1_000, 50, 1L << 40,
                1L << 40, 1_000, ROW_RESERVE_BYTES);
    }
}
