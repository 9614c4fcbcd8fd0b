package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A sheet as headings and rows.
 *
 * @param headingLine 0 if the file has no headings
 * @param headingWidth how many cells that line has, also empty ones
 * @param headings one for each column; it may be empty
 */
record Table(Sheet.Source source, long headingLine, int headingWidth, List<String> headings, List<Sheet.Line> rows,
        List<String> notes) {
    private static final int QUOTED_LENGTH = 60;
    private static final Pattern TOTAL = Pattern.compile("(grand)?totals?|sum|(gesamt)?summe|gesamt");

    /** @param expected the names of the list's columns, which tell the line of the headings */
    static Table of(Sheet sheet, Options options, List<String> expected) {
        List<Sheet.Line> lines = sheet.lines();
        long headingLine = sheet.source().format() == Sheet.Format.VCARD || lines.isEmpty() ? 0
                : options.number("headings").orElseGet(
                        () -> (long) headingLine(lines, expected, sheet.source().format() == Sheet.Format.XLSX).number());
        long lastLine = options.number("last").orElse(Long.MAX_VALUE);
        Sheet.Line head = lines.stream().filter(line -> line.number() == headingLine).findFirst()
                .orElse(new Sheet.Line(0, List.of(), 0));
        List<Sheet.Line> rows = lines.stream().filter(line -> line.number() > headingLine && line.number() <= lastLine).toList();
        Sheet.require(rows.size(), Sheet.MAX_ROWS, "rows");
        int width = Math.max(head.cells().size(), rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0));

        List<String> notes = new ArrayList<>(sheet.notes());
        leftOut(lines.stream().filter(line -> line.number() < headingLine).toList(), "above the headings").ifPresent(notes::add);
        leftOut(lines.stream().filter(line -> line.number() > lastLine).toList(), "at the end").ifPresent(notes::add);
        if (!rows.isEmpty()
                && rows.getLast().cells().stream().anyMatch(cell -> TOTAL.matcher(Field.plain(cell.text())).matches())) {
            notes.add("Line " + rows.getLast().number() + " looks like a total. To leave it out, set an earlier last line.");
        }
        if (!head.cells().isEmpty()) {
            rows.stream().filter(row -> row.cells().size() > head.cells().size()).findFirst()
                    .ifPresent(row -> notes.add("Line " + row.number() + " has more cells than there are headings."));
        }
        return new Table(sheet.source(), headingLine, head.width(), IntStream.range(0, width)
                .mapToObj(index -> Typed.oneLine(head.cell(index).text())).toList(), rows, notes).withColumnsOfLinks();
    }

    /** A list's cell has a text or an address, so the addresses get columns of their own. */
    private Table withColumnsOfLinks() {
        List<Integer> linked = IntStream.range(0, headings.size())
                .filter(index -> rows.stream().anyMatch(row -> !row.cell(index).link().isEmpty())).boxed().toList();
        if (linked.isEmpty()) {
            return this;
        }
        return new Table(source, headingLine, headingWidth,
                Stream.concat(headings.stream(), linked.stream().map(index -> name(index) + " link")).toList(),
                rows.stream().map(row -> new Sheet.Line(row.number(), Stream.concat(
                        IntStream.range(0, headings.size()).mapToObj(row::cell),
                        linked.stream().map(index -> Cell.of(row.cell(index).link()))).toList(), row.width())).toList(), notes);
    }

    private static Optional<String> leftOut(List<Sheet.Line> lines, String where) {
        return lines.stream().findFirst().map(first -> "The import leaves out " + Formats.count(lines.size(), "line") + " "
                + where + ": “" + Typed.shortened(Typed.oneLine(first.cells().stream().map(Cell::text)
                        .collect(Collectors.joining(" "))), QUOTED_LENGTH) + "”.");
    }

    /** A title fills few cells, or an empty line parts it from a wider table. */
    private static Sheet.Line headingLine(List<Sheet.Line> all, List<String> expected, boolean merges) {
        List<Sheet.Line> lines = all.subList(0, Math.min(all.size(), Sheet.MAX_HEAD_LINES));
        Set<String> names = expected.stream().map(Field::plain).collect(Collectors.toSet());
        List<Long> known = lines.stream().map(line -> line.cells().stream().filter(cell -> !cell.isEmpty())
                .map(cell -> Field.plain(cell.text())).distinct().filter(names::contains).count()).toList();
        if (Collections.max(known) > 1 || known.getFirst() > 0) {
            return lines.get(known.indexOf(Collections.max(known)));
        }
        long usual = lines.stream().map(Sheet.Line::filled).sorted().toList().get(lines.size() * 3 / 4);
        for (int index = 0; index + 1 < lines.size(); index++) {
            Sheet.Line line = lines.get(index);
            Sheet.Line next = lines.get(index + 1);
            // Of two lines of headings, the lower one is fuller, and repeats the cells that are merged over both.
            boolean above = next.filled() > line.filled() && (next.number() > line.number() + 1
                    || merges && IntStream.range(0, line.cells().size())
                            .anyMatch(at -> !line.cell(at).isEmpty() && line.cell(at).equals(next.cell(at))));
            if (line.filled() * 2 > usual && !above) {
                return line;
            }
        }
        return lines.getFirst();
    }

    /** The heading, or what a spreadsheet calls a column without one. */
    String name(int index) {
        return !headings.get(index).isEmpty() ? headings.get(index)
                : "Column " + (index < 26 ? "" : Character.toString('A' + index / 26 - 1)) + Character.toString('A' + index % 26);
    }

    /** The cells of a column that have a value. */
    List<Cell> values(int index) {
        return rows.stream().map(row -> row.cell(index)).filter(cell -> !cell.isEmpty() && cell.kind() != Cell.Kind.FAULT)
                .toList();
    }

    /** Without the columns that have neither a heading nor a value. */
    List<Integer> columns() {
        return IntStream.range(0, headings.size()).filter(index -> !headings.get(index).isEmpty()
                || rows.stream().anyMatch(row -> !row.cell(index).isEmpty())).boxed().toList();
    }
}
