package io.lazuli.volume.snapshot;

import java.io.IOException;

/** The packs of one volume. A pack never changes. The methods block, retry what is temporary, and may be called side by side. */
public interface PackStore {

    /** Stores a pack durably, and returns its new name: at most 64 of {@code a-z 0-9 -}. */
    String put(byte[] bytes, int lengthBytes) throws IOException;

    /** @throws SnapshotDamagedException if the pack is missing or too short, or its bytes are lost */
    byte[] read(String pack, long offset, int lengthBytes) throws IOException;
}
