package io.lazuli.storage.store.rows;

import io.lazuli.storage.store.RowPage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Looks each existing row up once for a batch of reads, which mostly all want the header of their range too. One thread. */
final class MemoizedView implements RowDatabase.View {

    private final RowDatabase.View rows;
    private final Map<ByteBuffer, byte[]> found = new HashMap<>();

    MemoizedView(RowDatabase.View rows) {
        this.rows = rows;
    }

    /** Each reader gets an array of its own. */
    @Override
    public byte[] get(byte[] key) {
        ByteBuffer wrapped = ByteBuffer.wrap(key);
        byte[] known = found.get(wrapped);
        return known != null ? known.clone() : found.computeIfAbsent(wrapped, first -> rows.get(key));
    }

    @Override
    public RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse) {
        return rows.scan(from, to, maxRows, maxBytes, reverse);
    }
}
