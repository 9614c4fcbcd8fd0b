package io.lazuli.storage.chunk.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class SlotOrderTest {

    private static final int SLOT = Slots.COUNT - 1;
    private static final IndexEntry ENTRY = new IndexEntry(1, 0, 100, new int[1], false);

    private final Random random = new Random(TestSeed.get());
    @TempDir
    private Path directory;
    private IndexDatabase rows;
    private ChunkIndex index;

    @BeforeEach
    void open() throws RocksDBException {
        rows = new IndexDatabase(directory, TestChunks.settings(1 << 20));
        index = new ChunkIndex(rows);
        index.load((id, entry) -> true);
    }

    @AfterEach
    void close() {
        index.flush(true);
        index.close();
    }

    @Test
    void pagesAndDigestsHaveTheSoundChunksOfTheirTime() {
        List<ChunkId> ids = ids(SLOT, LocalChunks.MAX_PAGE_IDS + 50);
        ids.forEach(this::put);
        ids(SLOT - 1, 3).forEach(this::put);
        index.damaged(ids.remove(7), ENTRY);
        index.remove(ids.remove(70), false);

        List<ChunkId> first = index.slotIds(SLOT, Long.MIN_VALUE, null);
        assertEquals(ids.subList(0, LocalChunks.MAX_PAGE_IDS), first);
        assertEquals(ids.subList(first.size(), ids.size()), index.slotIds(SLOT, 0, first.getLast()));
        assertEquals(ids.stream().filter(id -> id.createdMillis() >= 50).toList(), index.slotIds(SLOT, 50, ids.getFirst()));
        for (long millis : new long[] {Long.MIN_VALUE, 0, 50, Long.MAX_VALUE}) {
            assertEquals(digest(ids.stream().filter(id -> id.createdMillis() < millis)), index.slotDigest(SLOT, millis));
        }
    }

    @Test
    void aStartFindsWhatAnEarlierReleaseHasChanged() throws RocksDBException {
        List<ChunkId> ids = ids(SLOT, 5);
        ChunkId alone = ids(0, 1).getFirst();
        put(alone);
        ids.subList(0, 3).forEach(this::put);
        try (WriteBatch entriesOnly = new WriteBatch()) {
            entriesOnly.delete(IndexEntry.key((byte) 'c', alone));
            entriesOnly.delete(IndexEntry.key((byte) 'c', ids.get(0)));
            entriesOnly.put(IndexEntry.key((byte) 'c', ids.get(1)), ENTRY.asDamaged().encode());
            entriesOnly.put(IndexEntry.key((byte) 'c', ids.get(3)), ENTRY.encode());
            entriesOnly.put(IndexEntry.key((byte) 'c', ids.get(4)), ENTRY.encode());
            rows.write(entriesOnly);
        }
        for (int start = 0; start < 2; start++) {
            close();
            open();
            assertEquals(ids.subList(2, 5), index.slotIds(SLOT, 0, null));
            assertEquals(List.of(), index.slotIds(0, 0, null));
            assertEquals(Map.of(SLOT, digest(ids.stream().skip(2))), index.tallies().slotDigests());
        }
    }

    @Test
    void newChunksNeverShowInTheDigestOfAnEarlierTime() {
        List<ChunkId> ids = ids(SLOT, 1_000);
        CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> ids.forEach(this::put));
        try {
            do {
                assertEquals(SlotDigest.EMPTY, index.slotDigest(SLOT, 0));
            } while (!writes.isDone());
        } finally {
            writes.join();
        }
    }

    private void put(ChunkId id) {
        index.put(List.of(new ChunkIndex.Put(id, ENTRY, null)), null);
    }

    private List<ChunkId> ids(int slot, int count) {
        List<ChunkId> ids = new ArrayList<>();
        while (ids.size() < count) {
            ChunkId id = new ChunkId(random.nextInt(300), random.nextInt(100), random.nextLong(), 0);
            while (Slots.of(id) != slot) {
                id = new ChunkId(id.group(), id.createdMillis(), id.nonce(), id.index() + 1);
            }
            ids.add(id);
        }
        ids.sort(Slots.ORDER);
        return ids;
    }

    private static SlotDigest digest(Stream<ChunkId> ids) {
        return ids.map(id -> SlotDigest.of(id, ENTRY.lengthBytes())).reduce(SlotDigest.EMPTY, SlotDigest::plus);
    }
}
