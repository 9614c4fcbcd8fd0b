package io.lazuli.meter.project;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.meter.MeterJson;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** One row for each owner that was ever in another project than the default one: its tenures as JSON. All methods block. */
public record StoredTenures(RowStore store) implements TenureStore {

    public static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "tenures");

    private static final int PAGE_ROWS = 2_000;
    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(50, 500), fenced -> fenced);

    @Override
    public boolean isAvailable() {
        return store.formatLevel().hasReached(FormatLevel.TEAMS);
    }

    @Override
    public NavigableMap<String, List<Tenure>> all() {
        NavigableMap<String, List<Tenure>> all = new TreeMap<>();
        for (byte[] from = new byte[0]; from != null; ) {
            RowPage page = Blocking.await(store.scan(PARTITION, RowRange.ascending(from, null, PAGE_ROWS), ReadPoint.latest()));
            page.rows().forEach(row -> all.put(new String(row.key(), StandardCharsets.UTF_8), decode(row.value())));
            from = page.next();
        }
        return all;
    }

    @Override
    public List<Tenure> of(String owner) {
        return of(owner, ReadPoint.latest());
    }

    @Override
    public void update(String owner, UnaryOperator<List<Tenure>> change) {
        COMMITS.updateBlocking(store, PARTITION, claim -> {
            byte[] value = MeterJson.write(change.apply(of(owner, claim.at()))).getBytes(StandardCharsets.UTF_8);
            return Mutation.of(List.of(new RowOp.Put(key(owner), value)));
        });
    }

    private List<Tenure> of(String owner, ReadPoint at) {
        return Blocking.await(store.get(PARTITION, key(owner), at)).map(StoredTenures::decode).orElse(List.of());
    }

    private static List<Tenure> decode(byte[] value) {
        return List.of(MeterJson.read(new String(value, StandardCharsets.UTF_8), Tenure[].class));
    }

    private static byte[] key(String owner) {
        return owner.getBytes(StandardCharsets.UTF_8);
    }
}
