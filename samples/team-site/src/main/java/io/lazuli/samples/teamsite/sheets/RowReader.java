package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.customers.Field;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Values;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;

/** Turns the rows of a file into the stored values of a list. */
final class RowReader {
    /** What Outlook writes for no date. */
    private static final Set<String> NO_DATE = Set.of("0/0/00", "0.0.00");

    /** @param fault why the row cannot be imported, or empty */
    record Entry(Sheet.Line line, Map<Long, String> values, String fault) {}

    private final Table table;
    private final Dates dates;
    private final BiFunction<Column, String, String> parser;
    private final Map<Column, List<Mapping.Feed>> feeds = new LinkedHashMap<>();
    private final List<Integer> strayColumns;
    private final Set<String> notes = new LinkedHashSet<>();

    /** @param parser does what {@link Cells#parse} does */
    RowReader(Table table, Mapping mapping, Dates dates, BiFunction<Column, String, String> parser) {
        this.table = table;
        this.dates = dates;
        this.parser = parser;
        mapping.list().columns().forEach(column -> feeds.put(column, mapping.feedsOf(column, table)));
        // A value to the right of all headings means that a separator within a cell has moved the row.
        strayColumns = mapping.feeds().stream().filter(feed -> feed.column().isEmpty()).map(Mapping.Feed::index)
                .filter(index -> table.source().format() == Sheet.Format.CSV && table.headingLine() > 0
                        && table.headings().stream().skip(index).allMatch(String::isEmpty)
                        && table.values(index).size() * 2 <= table.rows().size()).toList();
    }

    Entry read(Sheet.Line line) {
        if (strayColumns.stream().anyMatch(index -> !line.cell(index).isEmpty())) {
            return new Entry(line, Map.of(), "The row has more cells than there are headings.");
        }
        Map<Long, String> values = new HashMap<>();
        StringJoiner faults = new StringJoiner(" ");
        feeds.forEach((column, sources) -> {
            try {
                StringJoiner text = new StringJoiner("\n");
                sources.stream().filter(feed -> !line.cell(feed.index()).isEmpty())
                        .forEach(feed -> text.add(typed(column, feed, line.cell(feed.index()))));
                String value = text.length() == 0 ? "" : parser.apply(column, text.toString());
                if (!value.isEmpty()) {
                    values.put(column.id(), value);
                }
            } catch (Refusal e) {
                faults.add(e.getMessage());
            }
        });
        return new Entry(line, values, faults.toString());
    }

    /** Says how the values so far were changed to fit their columns. */
    Set<String> notes() {
        return notes;
    }

    /** The value as a form would send it. */
    private String typed(Column column, Mapping.Feed feed, Cell cell) {
        if (cell.kind() == Cell.Kind.FAULT) {
            throw Refusal.invalid((table.source().format() == Sheet.Format.VCARD ? "" : column.name() + ": ") + cell.text());
        }
        return feed.notation().map(notation -> column.type().isNumeric() ? number(column, cell, notation)
                : date(column, cell, notation)).orElse(cell.text());
    }

    private String number(Column column, Cell cell, Notation notation) {
        Numbers.Amount amount = Numbers.read(cell, notation)
                .orElseThrow(() -> Values.wrong(column, cell.text(), "is no number such as " + notation.label()));
        if (column.type() == ColumnType.NUMBER) {
            if (!amount.sign().isEmpty()) {
                notes.add("“" + column.name() + "” keeps its numbers without the sign “" + amount.sign() + "”.");
            }
            return amount.value().toPlainString();
        }
        if (!amount.sign().isEmpty() && !Numbers.currencies(amount.sign()).contains(column.currency())) {
            throw Values.wrong(column, cell.text(), "is in " + amount.sign() + ", but the column is in " + column.currency());
        }
        int decimals = Currency.getInstance(column.currency()).getDefaultFractionDigits();
        if (amount.value().scale() > decimals) {
            notes.add("Amounts in “" + column.name() + "” are rounded to " + decimals + " decimals.");
        }
        return amount.value().setScale(decimals, RoundingMode.HALF_UP).toPlainString();
    }

    private String date(Column column, Cell cell, Notation notation) {
        if (NO_DATE.contains(cell.text())) {
            return "";
        }
        Dates.Day day = (Field.isBirthday(column) ? dates.past() : dates).read(cell, notation)
                .orElseThrow(() -> Values.wrong(column, cell.text(), "is no date such as " + notation.label()));
        if (day.hasTime()) {
            notes.add("“" + column.name() + "” keeps its dates without the time of the day.");
        }
        return day.date().toString();
    }
}
