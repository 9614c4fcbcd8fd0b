package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.Column;
import java.util.ArrayList;
import java.util.List;

/** Keeps a result in memory. A row counts as its objects and its JSON, so the limit of bytes bounds both. */
final class CollectedRows implements RowSink {

    /** Of an empty text with the reference to it. The list of a row is about as large. */
    private static final int CELL_BYTES = 48;
    private static final int ESCAPE_BYTES = 6;

    private final List<List<String>> rows = new ArrayList<>();
    private List<Column> columns = List.of();

    @Override
    public void begin(List<Column> described) {
        columns = described;
        rows.clear();
    }

    @Override
    public long costBytes(List<String> row, int sentBytes) {
        long bytes = CELL_BYTES * (row.size() + 1L);
        for (String cell : row) {
            for (int i = 0; cell != null && i < cell.length(); i++) {
                bytes += jsonBytes(cell.charAt(i));
            }
        }
        return bytes;
    }

    @Override
    public void add(List<String> row) {
        rows.add(row);
    }

    List<Column> columns() {
        return columns;
    }

    List<List<String>> rows() {
        return rows;
    }

    private static int jsonBytes(char c) {
        if ("\"\\\n\r\t".indexOf(c) >= 0) {
            return 2;
        } else if (c < ' ' || Character.isSurrogate(c)) {
            return ESCAPE_BYTES;
        }
        return c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
    }
}
