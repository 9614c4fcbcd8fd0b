package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The table that a CSV file makes.
 *
 * @param headers as the file has them; empty where it has none
 * @param lastLine of the last row that is not empty
 */
record CsvTable(List<String> headers, List<String> names, List<CsvColumn> columns, long lastLine, List<String> notes) {

    /** The rows as the server takes them, with null for NULL; empty after the last one. */
    interface Values {
        Optional<List<String>> next() throws IOException;
    }

    /** Of PostgreSQL. */
    private static final int MAX_COLUMNS = 1_600;

    /** Reads all records. */
    static CsvTable of(CsvRecords records, char delimiter, CsvOptions options) throws IOException {
        CsvRow first = records.next().filter(row -> row.filled() > 0).orElseThrow(() -> new CliException("it has no rows"));
        List<CsvColumn> columns = new ArrayList<>();
        int named = options.noHeader ? 0 : first.width();
        long lastLine = 0;
        long shortRows = 0;
        long firstShortLine = 0;
        long movedLine = 0;
        boolean hasFittingRow = false;
        for (Optional<CsvRow> next = options.noHeader ? Optional.of(first) : records.next(); next.isPresent();
                next = records.next()) {
            CsvRow row = next.get();
            if (row.width() > first.cells().size() && !options.extraColumns) {
                throw new CliException("line " + row.line() + " has " + row.width() + " cells, and line " + first.line() + " has "
                        + first.cells().size() + "; put quotes around a cell with '" + delimiter + "', "
                        + "or give --extra-columns, or --skip for lines above the header");
            }
            widen(columns, row.width(), options, delimiter);
            for (int i = 0; i < row.width(); i++) {
                columns.get(i).see(options.unlessNull(row.cell(i)), row.line());
            }
            // If each row has more cells than the header, they all end with a comma.
            hasFittingRow |= !isEmpty(row) && row.cells().size() == first.cells().size();
            if (movedLine == 0 && delimiter == ',' && row.cells().size() > first.cells().size() && row.hasHalves()) {
                movedLine = row.line();
            }
            lastLine = isEmpty(row) ? lastLine : row.line();
            if (!isEmpty(row) && row.cells().size() < named && shortRows++ == 0) {
                firstShortLine = row.line();
            }
        }
        if (movedLine > 0 && hasFittingRow && !options.extraColumns) {
            throw new CliException("line " + movedLine + " has more cells than line " + first.line()
                    + "; put quotes around a number with a comma, or give --extra-columns if it has none");
        }
        widen(columns, options.noHeader ? first.width() : named, options, delimiter);
        List<String> headers = IntStream.range(0, columns.size())
                .mapToObj(i -> i < named ? Objects.requireNonNullElse(first.cell(i), "").strip() : "").toList();
        CsvTable table = new CsvTable(headers, SqlIdentifiers.ofColumns(headers), columns, lastLine, new ArrayList<>());
        if (shortRows > 0) {
            table.notes.add("Rows with too few cells are filled with NULL: " + shortRows + ", from line " + firstShortLine + ".");
        }
        table.chooseTypes(options);
        return table;
    }

    private static void widen(List<CsvColumn> columns, int width, CsvOptions options, char delimiter) {
        if (width > MAX_COLUMNS) {
            throw new CliException("it has " + width + " columns, and a table can have " + MAX_COLUMNS);
        }
        while (columns.size() < width) {
            columns.add(new CsvColumn(options, delimiter));
        }
    }

    private void chooseTypes(CsvOptions options) {
        if (IntStream.range(0, columns.size()).anyMatch(i -> columns.get(i).form().filter(form -> form.fits(headers.get(i)))
                .isPresent())) {
            notes.add("The header looks like data. If it is, drop the table and give --no-header.");
        }
        List<CsvColumn> untyped = new ArrayList<>(columns);
        options.types.forEach((name, type) -> {
            int index = names.contains(name) ? names.indexOf(name) : headers.indexOf(name);
            if (index < 0) {
                throw new CliException("--type names the column '" + name + "', but there are " + String.join(", ", names));
            }
            columns.get(index).setType(name, type);
            untyped.remove(columns.get(index));
        });
        for (CsvColumn column : untyped) {
            String name = names.get(columns.indexOf(column));
            if (options.allText) {
                column.setType(name, "text");
            } else {
                column.considerHeader(headers.get(columns.indexOf(column)));
                column.whyText().ifPresent(why -> notes.add("The column " + name + " is text, because " + why + "."));
            }
        }
        IntStream.range(0, columns.size()).forEach(
                i -> columns.get(i).assumption().ifPresent(what -> notes.add("The column " + names.get(i) + " " + what + ".")));
    }

    /** What the types from {@code --type} have changed. Call it after the last of the {@link #values}. */
    List<String> losses() {
        return IntStream.range(0, columns.size()).boxed().flatMap(i -> columns.get(i).losses().first().stream()
                .map(what -> "The type " + columns.get(i).type() + " of the column " + names.get(i) + " " + what + ".")).toList();
    }

    /** @param records the same again, from their beginning */
    Values values(CsvRecords records, CsvOptions options) throws IOException {
        if (!options.noHeader) {
            records.next();
        }
        List<UnaryOperator<String>> writers = columns.stream().map(CsvColumn::writer).toList();
        return () -> {
            Optional<CsvRow> next = records.next();
            while (next.isPresent() && !takes(next.get())) {
                next = records.next();
            }
            return next.map(row -> IntStream.range(0, writers.size()).mapToObj(i -> {
                String value = writers.get(i).apply(options.unlessNull(row.cell(i)));
                columns.get(i).losses().see(value, row.line());
                return value;
            }).toList());
        };
    }

    /** An empty line is no row, except between the rows of a single column, where it is NULL. */
    private boolean takes(CsvRow row) {
        return !isEmpty(row) || columns.size() == 1 && row.line() < lastLine;
    }

    /** A single pair of quotes is an empty text. */
    private static boolean isEmpty(CsvRow row) {
        return row.width() == 0 && !row.cells().equals(List.of(""));
    }
}
