package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.Labels;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the page shows of a prepared import. It holds nothing large, so the page can be sent after the import's turn. */
public record Preview(int additions, int changes, int skipped, Remarks faults, Remarks duplicates, Remarks similar,
        long newCompanies, Companies similarCompanies, List<String> losses, String consent, List<String> headings,
        List<List<String>> sample) {
    private static final int MAX_REMARKS = 100;
    private static final int SAMPLE_ROWS = 8;
    private static final int SAMPLE_VALUES = 3;
    private static final int QUOTED_LENGTH = 80;

    /** @param url of the list's row that it is about, or empty @param field see {@link Plan.Remark} */
    public record Remark(int line, String start, String cause, String url, String field) {}

    /** See {@link Names.Question}. */
    public record Company(String field, String name, Map<String, String> candidates) {}

    public record Companies(int count, List<Company> first) {}

    public record Remarks(int count, List<Remark> first) {}

    /**
     * A column of the file.
     *
     * @param to the id of a list's column, the type of a new one, or {@link Mapping#LEAVE_OUT}
     * @param notations to choose from; empty if the values are clear
     */
    public record FileColumn(int index, String heading, String examples, String name, String to, boolean title,
            List<Notation> notations, Notation notation) {}

    static Preview of(Table table, Mapping mapping, Imports.Prepared prepared, Cells cells) {
        TeamList list = mapping.list();
        Plan plan = prepared.plan();
        List<Map<Long, String>> written =
                Stream.concat(plan.additions().stream(), plan.changes().values().stream().map(Plan.Change::fills)).toList();
        List<Map<Long, String>> sample = written.stream().limit(SAMPLE_ROWS).toList();
        List<Column> columns = list.columns().stream().filter(column -> !mapping.feedsOf(column, table).isEmpty()).toList();
        Labels labels = cells.labels(list, sample);
        List<Names.Question> questions = prepared.names().questions();
        return new Preview(plan.additions().size(), plan.changes().size(), plan.skipped().size(), remarks(list, plan.faults()),
                remarks(list, plan.duplicates().stream().filter(remark -> remark.field().isEmpty()).toList()),
                remarks(list, plan.similar()), columns.stream().flatMap(column -> written.stream()
                        .flatMap(values -> prepared.names().newCompanyIn(column, values.get(column.id())).stream())).distinct()
                        .count(),
                new Companies(questions.size(), questions.stream().limit(MAX_REMARKS)
                        .map(one -> new Company(one.field(), one.name(), one.candidates())).toList()),
                prepared.losses(), prepared.consent(),
                columns.stream().map(Column::name).toList(), sample.stream().map(values -> columns.stream().map(column -> {
                    String value = values.getOrDefault(column.id(), "");
                    return quoted(prepared.names().newCompanyIn(column, value).map(name -> name + " (new)")
                            .orElseGet(() -> labels.text(column, value)));
                }).toList()).toList());
    }

    private static Remarks remarks(TeamList list, List<Plan.Remark> remarks) {
        return new Remarks(remarks.size(), remarks.stream().limit(MAX_REMARKS).map(remark -> new Remark(remark.line().number(),
                examples(remark.line().cells().stream().filter(cell -> cell.kind() != Cell.Kind.FAULT)), remark.cause(),
                remark.rowId() == 0 ? "" : Item.Kind.ROW.url(list.site(), remark.rowId()), remark.field())).toList());
    }

    static List<FileColumn> columns(Table table, Mapping mapping) {
        return mapping.feeds().stream().map(feed -> new FileColumn(feed.index(), quoted(table.name(feed.index())),
                examples(table.values(feed.index()).stream()),
                feed.column().map(Column::name).orElse(quoted(table.name(feed.index()))),
                feed.column().map(column -> mapping.list().id() == 0 ? column.type().name() : Long.toString(column.id()))
                        .orElse(Mapping.LEAVE_OUT), feed.column().filter(Column::required).isPresent(),
                feed.ambiguous() ? Notation.of(feed.column().orElseThrow().type()) : List.of(), feed.notation().orElse(null)))
                .toList();
    }

    /** What the person should know about the columns. */
    static Stream<String> notes(Table table, Mapping mapping) {
        String leftOut = mapping.feeds().stream().filter(feed -> feed.column().isEmpty() && !table.values(feed.index()).isEmpty())
                .map(feed -> "“" + quoted(table.name(feed.index())) + "”").collect(Collectors.joining(", "));
        return Stream.concat(Stream.of(leftOut).filter(names -> !names.isEmpty())
                        .map(names -> "These columns have values, but are left out: " + names + "."),
                mapping.feeds().stream().filter(Mapping.Feed::ambiguous).map(feed -> "“" + quoted(table.name(feed.index()))
                        + "” can be read in two ways. The rows below show it like " + feed.notation().orElseThrow().label()
                        + "."));
    }

    private static String examples(Stream<Cell> cells) {
        return quoted(cells.filter(cell -> !cell.isEmpty()).map(Cell::written).distinct().limit(SAMPLE_VALUES)
                .collect(Collectors.joining(" · ")));
    }

    private static String quoted(String text) {
        return Typed.shortened(Typed.oneLine(text), QUOTED_LENGTH);
    }
}
