package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads chunks by pages, because a walk needs their neighbours next. */
final class PageCache implements Chunk.Source {

    private static final int PAGE_BYTES = 64 << 10;
    private static final int MAX_PAGES = 192;

    interface Ranges {

        byte[] read(Pack pack, int offset, int lengthBytes) throws IOException;
    }

    private final Map<Integer, Pack> packs;
    private final Ranges ranges;
    private final LinkedHashMap<Long, byte[]> pages = new LinkedHashMap<>(16, 0.75f, true);

    PageCache(Map<Integer, Pack> packs, Ranges ranges) {
        this.packs = packs;
        this.ranges = ranges;
    }

    @Override
    public byte[] read(Chunk chunk) throws IOException {
        Tasks.checkInterrupt();
        Pack pack = Pack.of(packs, chunk);
        byte[] bytes = new byte[chunk.lengthBytes()];
        for (int at = chunk.offset(); at < chunk.end(); ) {
            int inPage = at % PAGE_BYTES;
            int count = Math.min(PAGE_BYTES - inPage, chunk.end() - at);
            System.arraycopy(page(pack, at - inPage), inPage, bytes, at - chunk.offset(), count);
            at += count;
        }
        chunk.check(bytes, 0);
        return bytes;
    }

    private byte[] page(Pack pack, int offset) throws IOException {
        long key = (long) pack.number() << Integer.SIZE | offset;
        byte[] page = pages.get(key);
        if (page == null) {
            page = ranges.read(pack, offset, Math.min(PAGE_BYTES, pack.lengthBytes() - offset));
            pages.put(key, page);
            if (pages.size() > MAX_PAGES) {
                pages.pollFirstEntry();
            }
        }
        return page;
    }
}
