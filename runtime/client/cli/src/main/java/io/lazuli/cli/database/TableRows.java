package io.lazuli.cli.database;

import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table for people. The first batch sets the widths, and a longer value moves the rest of its line. */
final class TableRows implements RowFormat {

    private static final int MAX_PADDED_CHARS = 100;
    private static final String NULL = "NULL";

    private int[] widths = new int[0];

    @Override
    public String rows(List<Column> columns, List<List<String>> batch, boolean first) {
        List<List<String>> lines = Stream.concat(
                        first ? Stream.of(columns.stream().map(Column::name).toList()) : Stream.empty(), batch.stream())
                .map(row -> row.stream().map(TableRows::cell).toList()).toList();
        if (first) {
            widths = IntStream.range(0, columns.size()).map(i -> Math.min(MAX_PADDED_CHARS,
                    lines.stream().mapToInt(line -> line.get(i).length()).max().orElse(0))).toArray();
        }
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            for (int i = 0; i < line.size(); i++) {
                String padding = " ".repeat(Math.max(0, widths[i] - line.get(i).length()));
                boolean right = columns.get(i).isNumber();
                text.append(i == 0 ? "" : "  ").append(right ? padding : "").append(line.get(i))
                        .append(right || i == line.size() - 1 ? "" : padding);
            }
            text.append('\n');
        }
        return text.toString();
    }

    @Override
    public String end(long rowCount) {
        return "(" + Words.count(rowCount, "row") + ")\n";
    }

    @Override
    public String done(SqlStatement statement, long changedRows) {
        String outcome = statement.changesRows() || changedRows > 0 ? Words.count(changedRows, "row") : "done";
        return statement.verb() + ": " + outcome + "\n";
    }

    private static String cell(String value) {
        return switch (value) {
            case null -> NULL;
            case NULL -> "'" + NULL + "'";
            default -> Console.plain(value.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t"));
        };
    }
}
