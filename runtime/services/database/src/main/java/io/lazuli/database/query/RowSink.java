package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.Column;
import java.util.List;

/** Takes a result row by row. */
interface RowSink {

    /** It forgets what it has got before, because a query may begin again on another server. */
    void begin(List<Column> columns);

    /** What a row counts towards the limit of bytes. */
    default long costBytes(List<String> row, int sentBytes) {
        return sentBytes;
    }

    /** A cell is null for NULL. */
    void add(List<String> row);
}
