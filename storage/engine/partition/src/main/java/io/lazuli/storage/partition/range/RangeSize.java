package io.lazuli.storage.partition.range;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a range weighs, a row that is written with every batch that changes it: exact for what is committed, except that a split
 * divides it by estimate.
 *
 * @param bytes of the entities' row keys and values
 * @param latestTicks the largest Timestamp given so far: the next one is larger, whatever the clock says
 * @param onlyImported whether an import has written its rows and nothing else has changed them. From format level 7 on: a
 *     further byte of the row
 * @param switches up to seven bits that the range's logic has set for good. They go with the keys through splits, merges and
 *     moves. From format level 17 on: the upper bits of that byte
 */
public record RangeSize(long entities, long bytes, long latestTicks, boolean onlyImported, int switches) {

    static final RangeSize NOTHING = new RangeSize(0, 0, 0);

    private static final byte VERSION = 1;
    private static final byte ONLY_IMPORTED = 1;
    private static final int BYTES = 1 + 3 * Long.BYTES;

    public RangeSize {
        entities = Math.max(0, entities);
        bytes = Math.max(0, bytes);
    }

    public RangeSize(long entities, long bytes, long latestTicks) {
        this(entities, bytes, latestTicks, false);
    }

    public RangeSize(long entities, long bytes, long latestTicks, boolean onlyImported) {
        this(entities, bytes, latestTicks, onlyImported, 0);
    }

    /** False for good once a client has changed a row, which a late request of an import would undo. */
    boolean takesImport() {
        return onlyImported || latestTicks == 0;
    }

    RangeSize plus(RangeSize other) {
        return new RangeSize(entities + other.entities, bytes + other.bytes, Math.max(latestTicks, other.latestTicks),
                onlyImported && other.onlyImported, switches | other.switches);
    }

    /** About {@code share} of it, 0 to 1. */
    RangeSize part(double share) {
        return new RangeSize(Math.round(entities * share), Math.round(bytes * share), latestTicks, onlyImported, switches);
    }

    /** What is left without {@code part}. */
    RangeSize without(RangeSize part) {
        return new RangeSize(entities - part.entities, bytes - part.bytes, latestTicks, onlyImported, switches);
    }

    byte[] encode() {
        int flags = switches << 1 | (onlyImported ? ONLY_IMPORTED : 0);
        ByteBuffer out = ByteBuffer.allocate(flags != 0 ? BYTES + 1 : BYTES);
        out.put(VERSION).putLong(entities).putLong(bytes).putLong(latestTicks);
        return (flags != 0 ? out.put((byte) flags) : out).array();
    }

    /** @param row empty if the range has never been written to */
    public static RangeSize of(Optional<byte[]> row) {
        if (row.isEmpty()) {
            return NOTHING;
        }
        byte[] value = row.get();
        int flags = value.length == BYTES + 1 ? Byte.toUnsignedInt(value[BYTES]) : 0;
        if ((value.length != BYTES && flags == 0) || value[0] != VERSION) {
            throw new IllegalArgumentException("a range's size of " + value.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(value, 1, BYTES - 1);
        return new RangeSize(in.getLong(), in.getLong(), in.getLong(), (flags & ONLY_IMPORTED) != 0, flags >> 1);
    }
}
