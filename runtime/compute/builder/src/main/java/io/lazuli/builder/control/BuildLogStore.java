package io.lazuli.builder.control;

import io.lazuli.api.build.BuildApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The logs of builds. Each node writes to a partition of its own, so nodes do not fence each other. Methods block.
 *
 * <pre>
 * i|ID       empty; lets the sweep find the log
 * t|ID|END   whole lines in UTF-8, which end at that offset
 * </pre>
 */
final class BuildLogStore {

    /** About so much of the end of each log is kept. */
    static final int KEPT_BYTES = 1 << 20;

    private static final int PAGE_BYTES = 256 << 10;
    private static final int OFFSET_DIGITS = 16;
    private static final String INDEX = "i|";

    record Segment(long endOffset, byte[] bytes) {}

    private final RowStore store;
    private final String ownNode;
    private final Lock writing = new ReentrantLock();
    private Optional<Claim> held = Optional.empty();

    BuildLogStore(RowStore store, String ownNode) {
        this.store = store;
        this.ownNode = ownNode;
    }

    /** For a build on this node. It may be repeated. */
    void append(String id, List<Segment> segments) {
        List<RowOp> ops = new ArrayList<>(List.of(new RowOp.Put(BuildRows.key(INDEX + id), new byte[0])));
        segments.forEach(segment -> ops.add(new RowOp.Put(key(id, segment.endOffset()), segment.bytes())));
        long firstKept = segments.getLast().endOffset() - KEPT_BYTES;
        if (firstKept > 0) {
            ops.add(new RowOp.DeleteRange(key(id, 0), key(id, firstKept)));
        }
        writing.lock();
        try {
            Optional<Claim> last = held;
            held = Optional.empty();
            held = Optional.of(BuildRows.COMMITS.writeBlocking(store, partition(ownNode), last, ops));
        } finally {
            writing.unlock();
        }
    }

    /** A page ends before a gap, so that the next one reports it. */
    BuildApi.Log read(BuildRecord build, long offset) {
        if (build.node().isEmpty()) {
            return new BuildApi.Log("", offset, false, false);
        }
        RowPage page = Blocking.await(store.scan(partition(build.node()),
                new RowRange(key(build.id(), offset + 1), behind(build.id()), StoreLimits.MAX_PAGE_ROWS, PAGE_BYTES, false),
                ReadPoint.latest()));
        List<Row> rows = page.rows();
        long first = rows.isEmpty() ? offset : Math.max(offset, startOffset(rows.getFirst()));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        int used = 0;
        while (used < rows.size() && startOffset(rows.get(used)) <= first + text.size()) {
            Row row = rows.get(used++);
            int from = (int) (first + text.size() - startOffset(row));
            text.write(row.value(), from, row.value().length - from);
        }
        return new BuildApi.Log(
                text.toString(StandardCharsets.UTF_8), first + text.size(), first > offset, page.more() || used < rows.size());
    }

    /** The ids of all logs, also of nodes that are gone. */
    Map<String, PartitionId> list() {
        Map<String, PartitionId> logs = new HashMap<>();
        String prefix = partition("").name();
        List<PartitionId> page = List.of(partition(""));
        do {
            page = Blocking.await(
                    store.partitions(BuildRows.GROUP, PartitionKind.MAP, page.getLast().name(), StoreLimits.MAX_PAGE_PARTITIONS))
                    .stream().filter(partition -> partition.name().startsWith(prefix)).toList();
            page.forEach(partition ->
                    BuildRows.scan(store, partition, INDEX, row -> logs.put(keyText(row).substring(INDEX.length()), partition)));
        } while (page.size() == StoreLimits.MAX_PAGE_PARTITIONS);
        return logs;
    }

    void delete(String id, PartitionId partition) {
        BuildRows.COMMITS.writeBlocking(store, partition, Optional.empty(),
                List.of(new RowOp.DeleteRange(key(id, 0), behind(id)), new RowOp.Delete(BuildRows.key(INDEX + id))));
    }

    private static long startOffset(Row row) {
        return HexFormat.fromHexDigitsToLong(keyText(row).substring(row.key().length - OFFSET_DIGITS)) - row.value().length;
    }

    private static String keyText(Row row) {
        return new String(row.key(), StandardCharsets.US_ASCII);
    }

    private static byte[] key(String id, long endOffset) {
        return BuildRows.key("t|" + id + "|" + HexFormat.of().toHexDigits(endOffset));
    }

    private static byte[] behind(String id) {
        return BuildRows.behind("t|" + id + "|");
    }

    private static PartitionId partition(String node) {
        return BuildRows.KIND.partition(BuildRows.GROUP, "logs|" + node);
    }
}
