package io.lazuli.storage.partition.range;

import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Tells people which entities or blobs of a recovered store damage has hit. */
public final class HitKeys {

    private HitKeys() {}

    /** Ranges of keys, with both ends. PartitionKey and RowKey are joined by a slash. */
    public static List<String> of(RecoveredStore store, List<SurvivingRange> ranges, boolean ofTable) {
        List<KeyRange> keys = new ArrayList<>();
        for (SurvivingRange range : ranges) {
            for (byte tag : ofTable ? new byte[] {RangeRows.INDEX} : new byte[] {RangeRows.DATA, RangeRows.INDEX}) {
                KeyRange span = new KeyRange(
                        RangeRows.rowKey(tag, range.header().low()), RangeRows.rowEnd(tag, range.header().high()));
                store.hitIn(range.partition()).forEach(hit -> hit.within(span).ifPresent(part -> keys.add(new KeyRange(
                        RangeRows.keyOf(part.from()), part.to()[0] == tag ? RangeRows.keyOf(part.to()) : KeyRange.ALL.to()))));
            }
        }
        return KeyRange.union(keys).stream()
                .map(range -> "from " + (range.from().length == 0 ? "the first" : text(range.from(), ofTable))
                        + " to " + (Arrays.equals(range.to(), KeyRange.ALL.to()) ? "the last" : text(range.to(), ofTable)))
                .toList();
    }

    private static String text(byte[] key, boolean ofTable) {
        String[] parts = new String(key, StandardCharsets.UTF_8).split("\0", -1);
        return "'" + parts[0] + (ofTable && parts.length > 1 ? "/" + parts[1] : "") + "'";
    }
}
