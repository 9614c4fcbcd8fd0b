package io.lazuli.samples.teamsite.sheets;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.sites.Site;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a file as for a new list, without a database. */
record Reading(Table table, Mapping mapping, List<String> rows, RowReader reader) {
    static final Dates DATES = new Dates(2030);

    /** @param options names and values in turn */
    static Reading of(byte[] file, String... options) {
        Options set = new Options(IntStream.range(0, options.length / 2).boxed()
                .collect(Collectors.toMap(index -> options[2 * index], index -> options[2 * index + 1])));
        Table table = Table.of(SheetFile.read(file, set), set, List.of());
        Site site = new Site(1, "site", "Site");
        Mapping mapping = Mapping.forNewList(site, "List", table, set, DATES);
        mapping.check(table);
        Cells cells = new Cells(null, null, null);
        RowReader reader = new RowReader(table, mapping, DATES, (column, text) -> cells.parse(site, column, text));
        return new Reading(table, mapping, table.rows().stream().map(reader::read).map(entry -> !entry.fault().isEmpty()
                ? entry.line().number() + ": " + entry.fault() : mapping.feeds().stream().flatMap(feed -> feed.column().stream())
                        .map(column -> entry.values().getOrDefault(column.id(), "")).collect(Collectors.joining("|"))).toList(),
                reader);
    }

    static Reading of(String text, String... options) {
        return of(text.getBytes(StandardCharsets.UTF_8), options);
    }

    static void assertRefused(String part, byte[] file) {
        String message = assertThrows(Refusal.class, () -> of(file)).getMessage();
        assertTrue(message.contains(part), message);
    }

    /** Such as "Name TEXT|Price MONEYEUR". */
    String columns() {
        return mapping.feeds().stream().flatMap(feed -> feed.column().stream())
                .map(column -> column.name() + " " + column.type() + column.currency()).collect(Collectors.joining("|"));
    }

    String notes() {
        return Stream.concat(table.notes().stream(), Preview.notes(table, mapping)).collect(Collectors.joining(" "));
    }
}
