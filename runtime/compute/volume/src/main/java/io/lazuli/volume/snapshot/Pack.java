package io.lazuli.volume.snapshot;

import java.util.Map;

/**
 * A pack as a manifest lists it.
 *
 * @param isTree whether it has listings and block maps, or else blocks
 * @param lengthBytes without a manifest at its end
 * @param liveBytes what this snapshot needs of it
 * @param hash of a tree pack, to check the local copy
 */
record Pack(int number, String name, boolean isTree, int lengthBytes, int liveBytes, long hash) {

    static final int MAX_BYTES = 32 << 20;
    static final int MAX_NAME_BYTES = 64;

    static long hashOf(byte[] bytes, int lengthBytes) {
        return Chunk.of(0, bytes, 0, lengthBytes).hashLow();
    }

    Pack named(String given) {
        return new Pack(number, given, isTree, lengthBytes, liveBytes, hash);
    }

    /** Files can share blocks, which are then counted twice. */
    Pack withLiveBytes(long counted) {
        return new Pack(number, name, isTree, lengthBytes, (int) Math.min(counted, lengthBytes), hash);
    }

    /** The pack that holds a chunk. */
    static Pack of(Map<Integer, Pack> packs, Chunk chunk) throws SnapshotDamagedException {
        Pack pack = packs.get(chunk.pack());
        Decoder.require(pack != null && chunk.end() <= pack.lengthBytes, "a chunk lies outside its packs");
        return pack;
    }
}
