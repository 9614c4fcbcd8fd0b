package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes a new table of a CSV file, in one transaction. */
public record CsvLoad(Target target, Console console, CsvOptions options) {

    private static final int PART_CHARS = 64 << 10;

    /** @param charset of the file, if the user has named it */
    public Imported run(ImportFile file, Optional<Charset> charset) throws IOException, SQLException {
        String name = newTable(file);
        CsvLayout layout = layout(file, charset.isPresent() ? charset.get() : guess(file));
        CsvTable table;
        try (InputStream in = file.open(console, "finding the types")) {
            table = CsvTable.of(layout.read(ImportText.of(in, layout.charset())), layout.delimiter(), options);
        }
        List<Imported.Column> columns = IntStream.range(0, table.columns().size())
                .mapToObj(i -> new Imported.Column(table.names().get(i), table.columns().get(i).type())).toList();
        create(name, columns, table.headers());
        if (options.dates.isPresent()) {
            // The driver needs ISO as the style of output.
            target.execute("set datestyle = 'ISO, " + options.dates.get() + "'");
        }
        long rows;
        try (InputStream in = file.open(console, "importing")) {
            CsvTable.Values values = table.values(layout.read(ImportText.of(in, layout.charset())), options);
            rows = target.copy("copy " + name + " from stdin", () -> part(values));
        } catch (SQLException e) {
            throw new CliException(Target.explain(e).replaceFirst("COPY .*?, line (\\d+)", "in row $1"));
        }
        List<String> notes = new ArrayList<>(table.notes());
        notes.addAll(table.losses());
        if (charset.isEmpty() && layout.charset().equals(ImportText.WINDOWS)) {
            notes.add("The file is not UTF-8, and is read as Windows-1252. --encoding names another character set.");
        }
        if (layout.hasTitle()) {
            notes.add("The title above line " + (layout.skippedLines() + 1) + " is left out.");
        }
        notes.addAll(target.finish(name));
        return new Imported(file.format().label(), name, rows, columns, notes);
    }

    /** Its name for SQL, which tells how the given one is read. */
    private String newTable(ImportFile file) throws SQLException {
        String stem = file.path().getFileName().toString().replaceFirst("(?i)(\\.[a-z]{1,4})?(\\.gz)?$", "");
        String given = options.table.orElse(SqlIdentifiers.quoted(SqlIdentifiers.of(stem, "imported")));
        List<String> parts;
        try {
            parts = target.ask("select quote_ident(unnest(parse_ident(?)))", given);
        } catch (SQLException e) {
            if (!Target.failsWith(e, Set.of("22023"))) {
                throw e;
            }
            parts = List.of();
        }
        if (parts.isEmpty() || parts.size() > 2
                || parts.stream().anyMatch(part -> SqlIdentifiers.bytes(part.replace("\"", "")) > SqlIdentifiers.MAX_BYTES)) {
            throw new CliException("--table takes a name of SQL with up to " + SqlIdentifiers.MAX_BYTES + " bytes, such as "
                    + SqlIdentifiers.of(given, "orders"));
        }
        String name = String.join(".", parts);
        if (target.ask("select to_regclass(?)", name).getFirst() != null) {
            throw new CliException("the table " + name + " exists already; name a new one with --table");
        }
        return name;
    }

    private Charset guess(ImportFile file) throws IOException {
        try (InputStream in = file.open(console, "finding the character set")) {
            return ImportText.guess(in);
        }
    }

    private CsvLayout layout(ImportFile file, Charset charset) throws IOException {
        try (InputStream in = file.open()) {
            return CsvLayout.of(ImportText.of(in, charset), options);
        }
    }

    /** A header that is not the name of its column becomes its comment. */
    private void create(String table, List<Imported.Column> columns, List<String> headers) throws SQLException {
        StringBuilder sql =
                new StringBuilder(columns.stream().map(column -> SqlIdentifiers.quoted(column.name()) + " " + column.type())
                .collect(Collectors.joining(", ", "create table " + table + " (", ")")));
        for (int i = 0; i < columns.size(); i++) {
            if (!headers.get(i).isEmpty() && !headers.get(i).equals(columns.get(i).name())) {
                sql.append("; comment on column ").append(table).append('.').append(SqlIdentifiers.quoted(columns.get(i).name()))
                        .append(" is E'").append(headers.get(i).replace("\\", "\\\\").replace("'", "''")).append('\'');
            }
        }
        target.execute(sql.toString());
    }

    /** Some rows in the text format of COPY. */
    private static String part(CsvTable.Values values) throws IOException {
        StringBuilder part = new StringBuilder();
        while (part.length() < PART_CHARS) {
            Optional<List<String>> row = values.next();
            if (row.isEmpty()) {
                break;
            }
            for (String value : row.get()) {
                part.append(value == null ? "\\N"
                        : value.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r"));
                part.append('\t');
            }
            part.setCharAt(part.length() - 1, '\n');
        }
        return part.toString();
    }
}
