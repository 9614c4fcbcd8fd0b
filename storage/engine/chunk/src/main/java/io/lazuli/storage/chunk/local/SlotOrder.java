package io.lazuli.storage.chunk.local;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows of a {@link ChunkIndex} that list its sound chunks by slot, in {@link Slots#ORDER}. They change in the same batch as
 * the entries. Earlier releases neither read nor update them, so every start compares them with the entries.
 *
 * <pre>
 * key: 'o' | slot 2 | created 8 | group 2 | nonce 8 | index 4        value: length 4
 * </pre>
 */
final class SlotOrder {

    private static final Logger LOG = LoggerFactory.getLogger(SlotOrder.class);
    private static final byte KIND = 'o';
    private static final int PREFIX_BYTES = 1 + Short.BYTES;
    private static final int KEY_BYTES = PREFIX_BYTES + Long.BYTES + Short.BYTES + Long.BYTES + Integer.BYTES;
    private static final int MAX_BATCH_ROWS = 4_096;

    private final IndexDatabase rows;

    SlotOrder(IndexDatabase rows) {
        this.rows = rows;
    }

    /** Adds to the batch what follows from a change of the chunk's entry. Null stands for no entry. */
    static void update(WriteBatch batch, ChunkId id, IndexEntry before, IndexEntry after) {
        try {
            if (isSound(after) && !(isSound(before) && before.lengthBytes() == after.lengthBytes())) {
                batch.put(key(Slots.of(id), id), ByteBuffer.allocate(Integer.BYTES).putInt(after.lengthBytes()).array());
            } else if (isSound(before) && !isSound(after)) {
                batch.delete(key(Slots.of(id), id));
            }
        } catch (RocksDBException e) {
            throw new IllegalStateException("the chunk index fails", e);
        }
    }

    /** Returns the slot's rows with {@code fromMillis <= createdMillis}, as they are now. */
    IndexDatabase.Range since(int slot, long fromMillis) {
        return rows.range(bound(slot, fromMillis), bound(slot + 1, 0));
    }

    /** Sums up what {@link #since} has returned, and closes it. */
    static SlotDigest digest(IndexDatabase.Range range) {
        AtomicReference<SlotDigest> sum = new AtomicReference<>(SlotDigest.EMPTY);
        try (range) {
            range.scan((key, value) -> {
                sum.setPlain(sum.getPlain().plus(SlotDigest.of(id(key), ByteBuffer.wrap(value).getInt())));
                return true;
            });
        }
        return sum.getPlain();
    }

    /** See {@link LocalChunks#slotIds}. */
    List<ChunkId> ids(int slot, long fromMillis, ChunkId after) {
        List<ChunkId> ids = new ArrayList<>();
        byte[] from = after == null || after.createdMillis() < fromMillis ? bound(slot, fromMillis) : key(slot, after);
        rows.scan(from, bound(slot + 1, 0), (key, value) -> {
            ChunkId id = id(key);
            if (!id.equals(after)) {
                ids.add(id);
            }
            return ids.size() < LocalChunks.MAX_PAGE_IDS;
        });
        return ids;
    }

    /** Rewrites the slots whose rows do not add up to the digest of the entries. Nothing else may change the index meanwhile. */
    void reconcile(ChunkIndex index) {
        BitSet outdated = new BitSet();
        try (WriteBatch batch = new WriteBatch()) {
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                SlotDigest listed = digest(since(slot, 0));
                outdated.set(slot, !listed.equals(index.tallies().slotDigest(slot)));
                if (outdated.get(slot) && listed.chunks() > 0) {
                    batch.deleteRange(bound(slot, 0), bound(slot + 1, 0));
                }
            }
            if (outdated.isEmpty()) {
                return;
            }
            LOG.info("ordering the chunks of {} slots in the index", outdated.cardinality());
            index.scan(null, (id, entry) -> {
                if (outdated.get(Slots.of(id))) {
                    update(batch, id, null, entry);
                }
                if (batch.count() >= MAX_BATCH_ROWS) {
                    rows.write(batch);
                    batch.clear();
                }
                return true;
            });
            rows.write(batch);
            rows.flush(false);
        } catch (RocksDBException e) {
            throw new IllegalStateException("the chunk index fails", e);
        }
    }

    private static boolean isSound(IndexEntry entry) {
        return entry != null && !entry.damaged();
    }

    private static byte[] bound(int slot, long createdMillis) {
        return key(slot, new ChunkId(0, Math.max(0, createdMillis), 0, 0));
    }

    private static byte[] key(int slot, ChunkId id) {
        return ByteBuffer.allocate(KEY_BYTES).put(KIND).putShort((short) slot).putLong(id.createdMillis())
                .putShort((short) id.group()).putLong(id.nonce()).putInt(id.index()).array();
    }

    private static ChunkId id(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key).position(PREFIX_BYTES);
        long createdMillis = in.getLong();
        return new ChunkId(in.getShort(), createdMillis, in.getLong(), in.getInt());
    }
}
