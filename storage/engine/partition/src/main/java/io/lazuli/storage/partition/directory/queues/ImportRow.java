package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.store.RowRange;
import java.time.Duration;
import java.util.Optional;

/**
 * The row {@code i name} of an account's directory: the latest import of a queue under that name. It stays when the import is
 * finished, so that a repeated request is recognised, wherever the queue is by then. From format level 7 on. Durable format.
 *
 * @param partition that is being filled; no entry names it before the import is finished
 * @param token of the request that began it
 * @param replaced the partition that the name had before a finished import
 */
public record ImportRow(PartitionId partition, long token, long begunMillis, boolean finished, Optional<PartitionId> replaced) {

    /** An older import is abandoned. */
    static final Duration MAX_AGE = Duration.ofDays(1);

    private static final byte VERSION = 1;
    private static final byte IMPORT = 'i';

    public static byte[] key(String queue) {
        return DirectoryRows.key(IMPORT, queue);
    }

    /** The first ones of an account. */
    public static RowRange first(int maxRows) {
        return RowRange.ascending(key(""), new byte[] {IMPORT + 1}, maxRows);
    }

    public static ImportRow of(byte[] value) {
        RowScanner scanner = new RowScanner(value, VERSION);
        return new ImportRow(PartitionId.parse(scanner.text()), scanner.longs(), scanner.longs(), scanner.flag(),
                Optional.ofNullable(scanner.textOrNull()).map(PartitionId::parse));
    }

    byte[] value() {
        return new RowWriter(VERSION).text(partition.toString()).longs(token).longs(begunMillis).flag(finished)
                .textOrNull(replaced.map(PartitionId::toString).orElse(null)).bytes();
    }

    ImportRow finishedInPlaceOf(Optional<PartitionId> former) {
        return new ImportRow(partition, token, begunMillis, true, former);
    }
}
