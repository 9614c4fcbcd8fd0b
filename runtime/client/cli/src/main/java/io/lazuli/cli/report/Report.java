package io.lazuli.cli.report;

import io.lazuli.api.Csv;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A bill or a usage report, ready to be printed.
 *
 * @param notes sentences below the title
 * @param numeric the columns that are aligned to the right
 * @param records for programs: a header, then exact values without sums
 */
public record Report(
        String title, List<String> notes, List<String> columns, Set<String> numeric, List<Line> lines,
        List<List<String>> records) {

    enum Kind {
        ITEM,
        SUBTOTAL,
        TOTAL
    }

    record Line(Kind kind, List<String> cells) {}

    /** A group of the management API's answer, for people. The tag is null if owners name the groups. */
    static String groupName(String tag, String name) {
        if (tag == null || tag.isEmpty()) {
            return name;
        }
        return name.isEmpty() ? "(no " + tag + ")" : tag + "=" + name;
    }

    static String scope(String scope, String projectOrNull) {
        return (scope.isEmpty() ? "" : " for " + scope) + (projectOrNull == null ? "" : " in project " + projectOrNull);
    }

    /** With all its digits; empty for null. */
    public static String exact(BigDecimal number) {
        return number == null ? "" : number.toPlainString();
    }

    public String table() {
        int[] widths = IntStream.range(0, columns.size()).map(i -> !numeric.contains(columns.get(i)) ? 0
                : lines.stream().mapToInt(line -> line.cells().get(i).length()).reduce(columns.get(i).length(), Math::max))
                .toArray();
        Table table = new Table(aligned(columns.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList(), widths));
        for (Line line : lines) {
            table.row((Object[]) aligned(line.cells(), widths));
            if (line.kind() == Kind.SUBTOTAL) {
                table.row();
            }
        }
        return Console.plain(title + "\n" + String.join("\n", notes)) + (lines.isEmpty() ? "" : "\n\n" + table);
    }

    private static String[] aligned(List<String> cells, int[] widths) {
        return IntStream.range(0, cells.size())
                .mapToObj(i -> " ".repeat(Math.max(0, widths[i] - cells.get(i).length())) + cells.get(i)).toArray(String[]::new);
    }

    public String csv() {
        return Csv.of(records);
    }

    public String html() {
        return HtmlPage.of(this);
    }
}
