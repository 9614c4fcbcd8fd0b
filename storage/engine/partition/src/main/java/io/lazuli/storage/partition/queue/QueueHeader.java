package io.lazuli.storage.partition.queue;

import java.util.Optional;

/**
 * Whether a queue partition serves. A destroyed one stays so for ever, because its number is never given out again.
 *
 * <pre>
 * ABSENT --initialized--> LIVE --destroyed, or handed over to another partition--> DESTROYED
 *    +--copied from another partition--> IMPORTING --initialized--> LIVE
 *    +--filled from a backup ({@link MessageImport})--> LIVE
 * </pre>
 */
enum QueueHeader {
    /** No header row: the queue's creation has not come this far. */
    ABSENT,
    LIVE,
    DESTROYED,
    /** All rows of a queue that moves here, which serves when its account says so. From format level 3 on. */
    IMPORTING;

    private static final byte LIVE_CODE = 1;
    private static final byte DESTROYED_CODE = 2;
    private static final byte IMPORTING_CODE = 3;
    private static final int BYTES = 2;

    byte[] value() {
        return switch (this) {
            case LIVE -> new byte[] {QueueRows.VERSION, LIVE_CODE};
            case DESTROYED -> new byte[] {QueueRows.VERSION, DESTROYED_CODE};
            case IMPORTING -> new byte[] {QueueRows.VERSION, IMPORTING_CODE};
            case ABSENT -> throw new IllegalStateException("an absent header has no row");
        };
    }

    static QueueHeader of(Optional<byte[]> row) {
        if (row.isEmpty()) {
            return ABSENT;
        }
        byte code = QueueRows.checkVersion(row.get(), BYTES, "queue header")[1];
        return switch (code) {
            case LIVE_CODE -> LIVE;
            case DESTROYED_CODE -> DESTROYED;
            case IMPORTING_CODE -> IMPORTING;
            default -> throw new IllegalStateException("a queue header of unknown state " + code);
        };
    }
}
