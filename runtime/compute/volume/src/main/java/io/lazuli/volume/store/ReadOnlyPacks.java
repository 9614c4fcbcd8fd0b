package io.lazuli.volume.store;

import io.lazuli.volume.snapshot.PackStore;

/** Packs for a reader of snapshots. */
public interface ReadOnlyPacks extends PackStore {

    @Override
    default String put(byte[] bytes, int lengthBytes) {
        throw new UnsupportedOperationException("these packs are only read");
    }
}
