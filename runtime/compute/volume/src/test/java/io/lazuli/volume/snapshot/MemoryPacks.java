package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Packs in memory. A test may remove or change them. */
public class MemoryPacks implements PackStore {

    public final Map<String, byte[]> packs = new ConcurrentHashMap<>();
    public final AtomicLong putBytes = new AtomicLong();
    public final AtomicLong readBytes = new AtomicLong();

    @Override
    public String put(byte[] bytes, int lengthBytes) throws IOException {
        return put("0", bytes, lengthBytes);
    }

    public String put(String tag, byte[] bytes, int lengthBytes) {
        String name = tag + "-" + Long.toHexString(putBytes.addAndGet(lengthBytes));
        packs.put(name, Arrays.copyOf(bytes, lengthBytes));
        return name;
    }

    @Override
    public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
        byte[] bytes = packs.get(pack);
        if (bytes == null || offset + lengthBytes > bytes.length) {
            throw new SnapshotDamagedException("the pack " + pack + " is missing or too short");
        }
        readBytes.addAndGet(lengthBytes);
        return Arrays.copyOfRange(bytes, (int) offset, (int) offset + lengthBytes);
    }
}
