package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.Column;
import java.util.List;

/** Takes a result row by row. */
interface RowSink {

    /** It forgets what it has got before, because a query may begin again on another server. */
    void begin(List<Column> columns);

    /** A cell is null for NULL. */
    void add(List<String> row);
}
