package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.service.RowKind;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The partitions of builds, and what their readers and writers share. */
final class BuildRows {

    static final RowKind KIND = RowKind.notBackedUp(PartitionKind.MAP, "builds|", RowKind.Lifetime.CLOUD,
            "builds are the past of one cloud, and what was deployed is backed up with its deployment");
    static final int GROUP = 0;
    static final CommitLoop COMMITS =
            new CommitLoop(20, Backoff.linear(50, 1_000), fenced -> ApiException.busy("too many builds change at once"));

    private BuildRows() {}

    static byte[] key(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The first key behind all that have this prefix. */
    static byte[] behind(String prefix) {
        return key(prefix + (char) Byte.MAX_VALUE);
    }

    /** Visits all rows with this prefix, and holds one page at a time. It blocks. */
    static void scan(RowStore store, PartitionId partition, String prefix, Consumer<Row> visitor) {
        for (byte[] from = key(prefix); from != null; ) {
            RowPage page = Blocking.await(store.scan(
                    partition, RowRange.ascending(from, behind(prefix), StoreLimits.MAX_PAGE_ROWS), ReadPoint.latest()));
            page.rows().forEach(visitor);
            from = page.next();
        }
    }
}
