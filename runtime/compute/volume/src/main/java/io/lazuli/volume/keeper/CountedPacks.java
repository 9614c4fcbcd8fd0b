package io.lazuli.volume.keeper;

import io.lazuli.volume.snapshot.PackStore;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes that a node's snapshots store. */
record CountedPacks(PackStore packs, LongAdder storedBytes) implements PackStore {

    @Override
    public String put(byte[] bytes, int lengthBytes) throws IOException {
        String name = packs.put(bytes, lengthBytes);
        storedBytes.add(lengthBytes);
        return name;
    }

    @Override
    public String putShortLived(byte[] bytes, int lengthBytes) throws IOException {
        String name = packs.putShortLived(bytes, lengthBytes);
        storedBytes.add(lengthBytes);
        return name;
    }

    @Override
    public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
        return packs.read(pack, offset, lengthBytes);
    }
}
