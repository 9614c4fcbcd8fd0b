package io.lazuli.database.query;

import io.lazuli.api.Csv;
import io.lazuli.api.database.QueryApi.Column;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** A result as CSV for spreadsheets. */
final class CsvSheet implements Sheet {

    /** Without it Excel does not take the file for UTF-8. */
    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final String LINE_END = "\r\n";

    private final List<Column> columns;
    private final Writer out;

    CsvSheet(List<Column> columns, OutputStream stream) throws IOException {
        this.columns = columns;
        out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        out.write(BYTE_ORDER_MARK);
        out.write(columns.stream().map(column -> Csv.cell(Csv.withoutFormulas(column.name())))
                .collect(Collectors.joining(",", "", LINE_END)));
    }

    @Override
    public void add(List<String> row) throws IOException {
        for (int i = 0; i < row.size(); i++) {
            String value = row.get(i);
            out.write(i == 0 ? "" : ",");
            boolean harmless = value == null || columns.get(i).kind().equals(Column.NUMBER);
            out.write(Csv.cell(harmless ? value : Csv.withoutFormulas(value)));
        }
        out.write(LINE_END);
    }

    @Override
    public String finish(String cutOff) throws IOException {
        if (!cutOff.isEmpty()) {
            out.write(Csv.cell(cutOff) + ",".repeat(Math.max(0, columns.size() - 1)) + LINE_END);
        }
        out.flush();
        return cutOff;
    }
}
