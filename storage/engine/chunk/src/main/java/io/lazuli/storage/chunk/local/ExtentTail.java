package io.lazuli.storage.chunk.local;

import io.lazuli.storage.chunk.ChunkId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The last live records of a closed extent. No entry of the index lies behind {@link #endBytes}, but those that were taken. */
final class ExtentTail {

    record Live(ChunkId id, IndexEntry entry) {

        long endBytes() {
            return entry.offset() + entry.recordBytes();
        }
    }

    private final TreeMap<Long, Live> byOffset = new TreeMap<>();
    private final int maxRecords;
    /** The end of the live records for which the list had no place. */
    private long unlistedEndBytes;

    private ExtentTail(int maxRecords) {
        this.maxRecords = maxRecords;
    }

    static ExtentTail read(Extent extent, ChunkIndex index, int maxRecords) throws IOException {
        ExtentTail tail = new ExtentTail(maxRecords);
        if (index.tallies().liveBytes(extent.number) > 0 && !tail.addByHeaders(extent, index)) {
            index.scan(null, (id, entry) -> {
                if (entry.extent() == extent.number) {
                    tail.add(id, entry);
                }
                return true;
            });
        }
        return tail;
    }

    boolean isEmpty() {
        return byOffset.isEmpty();
    }

    long endBytes() {
        return isEmpty() ? unlistedEndBytes : byOffset.lastEntry().getValue().endBytes();
    }

    /** Removes and returns the last records: at least one, and more while all fit into {@code maxBytes}. */
    List<Live> take(long maxBytes) {
        List<Live> taken = new ArrayList<>();
        long bytes = 0;
        do {
            taken.add(byOffset.pollLastEntry().getValue());
            bytes += taken.getLast().entry().recordBytes();
        } while (!isEmpty() && bytes + byOffset.lastEntry().getValue().entry().recordBytes() <= maxBytes);
        return taken.reversed();
    }

    /** Returns false if a damaged header may hide a live record. Only the whole index tells then. */
    private boolean addByHeaders(Extent extent, ChunkIndex index) throws IOException {
        long foundBytes = 0;
        long liveBytes = 0;
        try (FileChannel channel = FileChannel.open(extent.path, StandardOpenOption.READ)) {
            ExtentScan scan = new ExtentScan(channel, extent.salt, 0);
            for (ExtentScan.Found found = scan.next(); found != null; found = scan.next()) {
                foundBytes += RecordFormat.recordBytes(found.header().lengthBytes());
                IndexEntry entry = index.get(found.header().id());
                if (entry != null && entry.extent() == extent.number && entry.offset() == found.offset()) {
                    add(found.header().id(), entry);
                    liveBytes += entry.recordBytes();
                }
            }
            return foundBytes == channel.size() && liveBytes >= index.tallies().liveBytes(extent.number);
        }
    }

    private void add(ChunkId id, IndexEntry entry) {
        byOffset.put(entry.offset(), new Live(id, entry));
        if (byOffset.size() > maxRecords) {
            unlistedEndBytes = Math.max(unlistedEndBytes, byOffset.pollFirstEntry().getValue().endBytes());
        }
    }
}
