package io.lazuli.cli.database;

import io.lazuli.cli.report.Csv;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** CSV as PostgreSQL's COPY reads it: NULL is nothing, and an empty text is two quotes. */
final class CsvRows implements RowFormat {

    /** Alone on a line and without quotes, it ends the data of COPY. */
    private static final String END_MARK = "\\.";

    private final boolean exact;
    private final Console console;
    private boolean warned;

    CsvRows(boolean exact, Console console) {
        this.exact = exact;
        this.console = console;
    }

    @Override
    public String rows(List<Column> columns, List<List<String>> batch, boolean first) {
        StringBuilder text = new StringBuilder(first ? line(columns.stream().map(column -> cell(column.name(), false))) : "");
        for (List<String> row : batch) {
            text.append(line(IntStream.range(0, row.size()).mapToObj(i -> cell(row.get(i), columns.get(i).isNumber()))));
        }
        return console.isTerminal() ? Console.plain(text.toString()) : text.toString();
    }

    private static String line(Stream<String> cells) {
        return cells.collect(Collectors.joining(",", "", "\n"));
    }

    private String cell(String value, boolean number) {
        if (value == null) {
            return "";
        }
        String text = exact || number ? value : Csv.withoutFormulas(value);
        if (!warned && !text.equals(value)) {
            warned = true;
            console.note("lazuli: warning: texts that a spreadsheet would run have got an apostrophe; --exact adds none");
        }
        return text.isEmpty() || text.equals(END_MARK) ? '"' + text + '"' : Csv.quoted(text);
    }
}
