package io.lazuli.storage.chunk;

/**
 * Sums over the sound chunks of a slot. Two nodes with equal digests hold the same chunks. The digests of a node's disks add up,
 * and a chunk that lies on two of them counts twice.
 *
 * @param bytes the content of the chunks
 * @param hash the sum of {@link Slots#hash}, with overflow
 */
public record SlotDigest(long chunks, long bytes, long hash) {

    public static final SlotDigest EMPTY = new SlotDigest(0, 0, 0);

    public static SlotDigest of(ChunkId id, int lengthBytes) {
        return new SlotDigest(1, lengthBytes, Slots.hash(id));
    }

    public SlotDigest plus(SlotDigest other) {
        return new SlotDigest(chunks + other.chunks, bytes + other.bytes, hash + other.hash);
    }

    public SlotDigest minus(SlotDigest other) {
        return new SlotDigest(chunks - other.chunks, bytes - other.bytes, hash - other.hash);
    }
}
