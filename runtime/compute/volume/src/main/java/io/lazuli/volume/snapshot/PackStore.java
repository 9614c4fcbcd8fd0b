package io.lazuli.volume.snapshot;

import java.io.IOException;

/** The packs of one volume. A pack never changes. The methods block, retry what is temporary, and may be called side by side. */
public interface PackStore {

    int MAX_SHORT_LIVED_BYTES = 1 << 20;

    /** Stores a pack durably, and returns its new name: at most 64 of {@code a-z 0-9 -}. */
    String put(byte[] bytes, int lengthBytes) throws IOException;

    /**
     * As {@link #put}, for a pack that may be garbage within seconds. The space of an ordinary pack is free only a day after its
     * deletion, and that of these soon.
     *
     * @param lengthBytes at most {@link #MAX_SHORT_LIVED_BYTES}
     */
    default String putShortLived(byte[] bytes, int lengthBytes) throws IOException {
        return put(bytes, lengthBytes);
    }

    /** @throws SnapshotDamagedException if the pack is missing or too short, or its bytes are lost */
    byte[] read(String pack, long offset, int lengthBytes) throws IOException;
}
