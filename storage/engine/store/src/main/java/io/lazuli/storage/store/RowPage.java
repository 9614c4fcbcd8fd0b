package io.lazuli.storage.store;

import java.util.Arrays;
import java.util.List;

/** Rows in the order asked for; {@code more} is true if the range holds further rows behind the last one. */
public record RowPage(List<Row> rows, boolean more) {

    /** Of keys and values. */
    public long bytes() {
        return rows.stream().mapToLong(row -> row.key().length + row.value().length).sum();
    }

    /** Where an ascending scan goes on; null if there are no more rows. */
    public byte[] next() {
        return more ? Arrays.copyOf(rows.getLast().key(), rows.getLast().key().length + 1) : null;
    }
}
