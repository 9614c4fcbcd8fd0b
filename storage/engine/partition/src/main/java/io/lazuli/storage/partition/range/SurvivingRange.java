package io.lazuli.storage.partition.range;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A range as its own group in a recovered store knows it, whatever the directory says. */
public record SurvivingRange(PartitionId partition, RangeHeader header, RangeSize size) {

    /** The spans of tables and containers: pending copies, short contents, index. */
    private static final List<Byte> TAGS = List.of((byte) 'c', RangeRows.DATA, RangeRows.INDEX);

    /** All that have a header in the row space of {@code any}, those that are gone included. */
    public static List<SurvivingRange> in(RecoveredStore store, PartitionId any) {
        String space = any.name().substring(0, any.name().indexOf('/') + 1);
        byte[] headers = RangeRows.headerKey(space);
        List<SurvivingRange> ranges = new ArrayList<>();
        store.scan(any, headers, RangeRows.rowEnd(headers[0], new byte[0]), row -> {
            String name = space + new String(RangeRows.keyOf(row.key()), StandardCharsets.UTF_8);
            ranges.add(new SurvivingRange(new PartitionId(any.group(), any.kind(), name), RangeHeader.decode(row.value()),
                    RangeSize.of(store.get(any, RangeRows.sizeKey(name)))));
        });
        return ranges;
    }

    /**
     * If damage has hit the headers of a row space: a range from its first row to its last, so that no row is left without one.
     * It is not whole, so any range that has kept its header goes before it.
     */
    public static Optional<SurvivingRange> standIn(RecoveredStore store, PartitionId any) {
        List<byte[]> bounds = new ArrayList<>();
        if (store.isHit(any, new KeyRange(RangeRows.headersBegin(), RangeRows.headersEnd()))) {
            store.scan(any, RangeRows.entityKey(new byte[0]), RangeRows.entityEnd(null), row -> {
                if (bounds.size() == 2) {
                    bounds.removeLast();
                }
                bounds.add(RangeRows.firstPart(RangeRows.keyOf(row.key())));
            });
        }
        if (bounds.isEmpty()) {
            return Optional.empty();
        }
        byte[] high = KeyRange.behind(bounds.getLast());
        high[high.length - 1] = 1;
        RangeHeader header = new RangeHeader(RangeHeader.State.IMPORTING, bounds.getFirst(), high);
        return Optional.of(new SurvivingRange(any, header, RangeSize.NOTHING));
    }

    /** Counts anew if damage has hit its row space. Its latest number may be lost, so it is raised to the date. */
    public void mend(RecoveredStore store, long nowTicks) {
        if (store.isHit(partition, KeyRange.ALL)) {
            RangeSize weight = weigh(store, header).plus(new RangeSize(0, 0, nowTicks));
            store.write(partition, List.of(new RowOp.Put(RangeRows.sizeKey(partition.name()), weight.encode())));
        }
    }

    /** Removes headers, sizes and answers of all ranges of a row space. */
    public static List<RowOp> removalOfRanges() {
        return List.of(new RowOp.DeleteRange(new byte[0], new byte[] {TAGS.getFirst()}),
                new RowOp.DeleteRange(RangeRows.entityEnd(null), null));
    }

    /** Removes the entities or blobs between two keys. @param high empty for the end */
    public static List<RowOp> removalOfKeys(byte[] low, byte[] high) {
        return TAGS.stream().<RowOp>map(tag -> new RowOp.DeleteRange(RangeRows.rowKey(tag, low), RangeRows.rowEnd(tag, high)))
                .toList();
    }

    /** Whether the header is all that is left. */
    public boolean isGone() {
        return header.state() == RangeHeader.State.GONE;
    }

    /** Whether it had all rows of its keys at some time. */
    public boolean isWhole() {
        return !isGone() && header.state() != RangeHeader.State.IMPORTING;
    }

    public boolean covers(byte[] key) {
        return !isGone() && header.covers(key);
    }

    public boolean hasBounds(byte[] low, byte[] high) {
        return Arrays.equals(header.low(), low) && Arrays.equals(header.high(), high);
    }

    /** Writes a new range in the same row space, which takes over some or all of this one's rows. */
    public void succeed(RecoveredStore store, PartitionId successor, RangeHeader next) {
        RangeSize weight = isWhole() && hasBounds(next.low(), next.high()) ? size : weigh(store, next);
        store.write(successor, List.of(
                new RowOp.Put(RangeRows.headerKey(successor.name()), next.encode()),
                new RowOp.Put(RangeRows.sizeKey(successor.name()), weight.encode())));
    }

    private RangeSize weigh(RecoveredStore store, RangeHeader part) {
        RangeSize[] sum = {new RangeSize(0, 0, size.latestTicks(), false, size.switches())};
        for (byte tag : TAGS) {
            store.scan(partition, RangeRows.rowKey(tag, part.low()), RangeRows.rowEnd(tag, part.high()), row ->
                    sum[0] = sum[0].plus(
                            new RangeSize(tag == RangeRows.INDEX ? 1 : 0, row.key().length + row.value().length, 0)));
        }
        return sum[0];
    }
}
