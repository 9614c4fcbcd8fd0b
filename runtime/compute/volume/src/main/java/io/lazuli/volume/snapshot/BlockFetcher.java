package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects wanted blocks, and then fetches them by pack, in few large reads. */
final class BlockFetcher {

    /** They take about 20 MiB of heap. */
    private static final int MAX_WANTED = 300_000;
    private static final int MAX_READS = 4;
    /** Reading over a gap of this size costs less than another read. */
    private static final int MAX_GAP_BYTES = 256 << 10;

    interface Receiver {

        /** Gets checked bytes, on the thread that uses the fetcher. */
        void receive(long position, byte[] bytes, int offset, int lengthBytes) throws IOException;
    }

    private record Wanted(Chunk block, Receiver receiver, long position) {

        boolean follows(Wanted other) {
            return receiver == other.receiver && block.offset() == other.block.end()
                    && position == other.position + other.block.lengthBytes();
        }
    }

    private record Range(List<Wanted> blocks, int offset, byte[] bytes) {}

    private final PackStore store;
    private final Manifest manifest;
    private final Map<Integer, List<Wanted>> wantedByPack = new TreeMap<>();
    private int count;

    BlockFetcher(PackStore store, Manifest manifest) {
        this.store = store;
        this.manifest = manifest;
    }

    /** It arrives by the end of the next {@link #flush}, in any order. */
    void want(Chunk block, Receiver receiver, long position) throws IOException {
        wantedByPack.computeIfAbsent(Pack.of(manifest.packs(), block).number(), pack -> new ArrayList<>())
                .add(new Wanted(block, receiver, position));
        if (++count == MAX_WANTED) {
            flush();
        }
    }

    void flush() throws IOException {
        try (Tasks<Range> reads = new Tasks<>()) {
            for (List<Wanted> wanted : wantedByPack.values()) {
                wanted.sort(Comparator.comparingInt(each -> each.block.offset()));
                int first = 0;
                for (int i = 1; i <= wanted.size(); i++) {
                    if (i == wanted.size() || wanted.get(i).block.offset() - wanted.get(i - 1).block.end() > MAX_GAP_BYTES) {
                        List<Wanted> near = wanted.subList(first, i);
                        first = i;
                        reads.start(() -> read(near));
                    }
                    if (reads.size() == MAX_READS) {
                        deliver(reads.takeOldest());
                    }
                }
            }
            while (reads.size() > 0) {
                deliver(reads.takeOldest());
            }
        }
        wantedByPack.clear();
        count = 0;
    }

    private Range read(List<Wanted> near) throws IOException {
        Chunk first = near.getFirst().block;
        byte[] bytes = store.read(Pack.of(manifest.packs(), first).name(), first.offset(),
                near.getLast().block.end() - first.offset());
        for (Wanted wanted : near) {
            wanted.block.check(bytes, wanted.block.offset() - first.offset());
        }
        return new Range(near, first.offset(), bytes);
    }

    private static void deliver(Range range) throws IOException {
        Tasks.checkInterrupt();
        List<Wanted> blocks = range.blocks;
        int first = 0;
        for (int i = 1; i <= blocks.size(); i++) {
            if (i == blocks.size() || !blocks.get(i).follows(blocks.get(i - 1))) {
                Wanted start = blocks.get(first);
                start.receiver.receive(start.position, range.bytes, start.block.offset() - range.offset,
                        blocks.get(i - 1).block.end() - start.block.offset());
                first = i;
            }
        }
    }
}
