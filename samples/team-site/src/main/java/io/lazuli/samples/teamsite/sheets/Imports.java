package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.Customers;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.RowQuery;
import io.lazuli.samples.teamsite.lists.Rows;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.lists.Views;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Prepares an import for its preview, and carries it out. */
@Service
public final class Imports {
    /** @param notes how values are spelled differently in their columns @param losses what these cannot keep */
    record Prepared(Plan plan, Names names, List<String> notes, List<String> losses) {
        /** What the form sends if the person agrees to just these losses. */
        String consent() {
            return Long.toHexString(ImportPlanner.digest(String.join("\n", losses)));
        }
    }

    private final Lists lists;
    private final Rows rows;
    private final Cells cells;
    private final Views views;
    private final Uploads uploads;
    private final Activity activity;
    private final Clock clock;

    public Imports(Lists lists, Rows rows, Cells cells, Views views, Uploads uploads, Activity activity, Clock clock) {
        this.lists = lists;
        this.rows = rows;
        this.cells = cells;
        this.views = views;
        this.uploads = uploads;
        this.activity = activity;
        this.clock = clock;
    }

    Table table(Site site, Uploads.Upload upload, Options options) {
        Sheet sheet = SheetFile.read(uploads.content(upload), options);
        if (upload.listId() == 0) {
            return Table.of(sheet, options, List.of());
        }
        TeamList list = lists.require(site, upload.listId());
        return Table.of(list.purpose().equals(Customers.CONTACTS) ? CardSheet.ifOfGoogle(sheet) : sheet, options,
                list.columns().stream().map(Column::name).toList());
    }

    Mapping mapping(Site site, Uploads.Upload upload, Table table, Options options) {
        return upload.listId() != 0 ? Mapping.into(lists.require(site, upload.listId()), table, options, dates())
                : Mapping.forNewList(site, Typed.shortened(upload.fileName().replaceFirst("(?<=.)\\.\\w{1,5}$", ""),
                        Lists.MAX_NAME_LENGTH), table, options, dates());
    }

    private Dates dates() {
        return new Dates(LocalDate.now(clock).getYear());
    }

    /** Changes nothing. The mapping must have passed its check. */
    Prepared prepare(Table table, Mapping mapping, Options options) {
        TeamList list = mapping.list();
        Names names = new Names(cells, views, lists, table, mapping, options);
        RowReader reader = new RowReader(table, mapping, dates(), names::parse);
        List<RowReader.Entry> entries = table.rows().stream().map(reader::read).toList();
        ImportPlanner planner = new ImportPlanner(list, entries, options);
        if (planner.needsRows()) {
            views.forEachBatch(RowQuery.all(list), batch -> batch.forEach(row -> planner.see(row.id(), row.cells())));
        }
        return new Prepared(planner.plan(), names, reader.notes(),
                Stream.concat(reader.losses().stream(), names.similarPeople().stream()).toList());
    }

    /** Call it in a transaction. It leaves out no more rows with faults, and loses no more, than the person has agreed to. */
    void run(Membership member, long uploadId, Options options) {
        Uploads.Upload upload = uploads.lock(member, uploadId);
        if (upload.isDone()) {
            return;
        }
        Table table = table(member.site(), upload, options);
        Mapping mapping = mapping(member.site(), upload, table, options);
        mapping.check(table);
        mapping.requireNotations(table, options);
        if (upload.listId() == 0) {
            mapping = mapping.madeAs(lists.create(member.site(), mapping.list().name(), "", mapping.list().columns()));
        }
        TeamList list = mapping.list();
        Prepared prepared = prepare(table, mapping, options);
        Plan plan = prepared.plan();
        if (plan.faults().size() > options.number("leaveOut").orElse(0L)) {
            Plan.Remark first = plan.faults().getFirst();
            throw Refusal.conflict("Nothing was imported, because " + Formats.count(plan.faults().size(), "row")
                    + " cannot be read. Update the preview, and agree there to leave them out. Line " + first.line().number()
                    + ": " + first.cause());
        }
        if (!prepared.losses().isEmpty() && !options.text("acceptLosses").equals(Optional.of(prepared.consent()))) {
            throw Refusal.conflict("Nothing was imported, because values would change. Update the preview, and agree there. "
                    + prepared.losses().getFirst());
        }
        String report = new Writing(list, prepared.names(), member.actor()).carryOut(plan);
        List<Plan.Remark> leftOut = plan.leftOut();
        uploads.finish(upload, list, report, leftOut.size(), asCsv(table, leftOut));
        activity.record(list.site().id(), member.actor(), "imported a file into", list.name(), list.url());
    }

    /** The person can mend this file and import it. */
    private static byte[] asCsv(Table table, List<Plan.Remark> remarks) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CsvOutput csv = new CsvOutput(bytes, table.source().separator() == Separator.SEMICOLON);
        csv.writeTexts(Stream.concat(IntStream.range(0, table.headings().size()).mapToObj(table::name),
                Stream.of("Line", "Cause")));
        remarks.forEach(remark -> csv.writeTexts(Stream.concat(
                IntStream.range(0, table.headings().size()).mapToObj(index -> remark.line().cell(index).written()),
                Stream.of(Integer.toString(remark.line().number()), remark.cause()))));
        csv.finish();
        return bytes.toByteArray();
    }

    /** Writes the rows of one import. It makes a company only when a row that names it is really written. */
    private final class Writing {
        private final TeamList list;
        private final Names names;
        private final Actor actor;
        private final Map<String, String> madeCompanies = new HashMap<>();

        Writing(TeamList list, Names names, Actor actor) {
            this.list = list;
            this.names = names;
            this.actor = actor;
        }

        /** Returns the report. */
        String carryOut(Plan plan) {
            long[] ids = plan.changes().keySet().stream().mapToLong(Long::longValue).toArray();
            int changed = 0;
            for (int start = 0; start < ids.length; start += Names.BATCH_SIZE) {
                long[] batch = Arrays.copyOfRange(ids, start, Math.min(ids.length, start + Names.BATCH_SIZE));
                List<Rows.Edit> edits = rows.lockAll(list, batch).stream()
                        .map(row -> new Rows.Edit(row, plan.changes().get(row.id()).valuesFor(row.cells()))).toList();
                if (edits.size() < batch.length) {
                    throw Refusal.conflict("Nothing was imported, because a row was deleted meanwhile. Please import again.");
                }
                makeCompanies(edits.stream().map(Rows.Edit::values).toList());
                changed += rows.changeAll(list, edits, actor).size();
            }
            makeCompanies(plan.additions());
            rows.addAll(list, plan.additions(), actor);
            return "Added " + Formats.count(plan.additions().size(), "row") + "." + sentence("Changed", changed, "row")
                    + sentence("Found", plan.duplicates().size(), "duplicate")
                    + sentence("Left out", plan.leftOut().size(), "row")
                    + (madeCompanies.isEmpty() ? "" : " Added " + Formats.count(madeCompanies.size(), "row") + " to “"
                            + names.companies().orElseThrow().name() + "”.");
        }

        private static String sentence(String verb, int count, String noun) {
            return count == 0 ? "" : " " + verb + " " + Formats.count(count, noun) + ".";
        }

        /** Puts their ids into the values. */
        private void makeCompanies(List<Map<Long, String>> all) {
            for (Column column : list.columns()) {
                Function<Map<Long, String>, Optional<String>> name = values ->
                        names.newCompanyIn(column, values.get(column.id()));
                List<String> missing = all.stream().flatMap(values -> name.apply(values).stream()).distinct()
                        .filter(company -> !madeCompanies.containsKey(company)).toList();
                if (!missing.isEmpty()) {
                    TeamList companies = names.companies().orElseThrow();
                    long[] ids = rows.addAll(companies,
                            missing.stream().map(company -> Map.of(companies.title().id(), company)).toList(), actor);
                    IntStream.range(0, ids.length)
                            .forEach(index -> madeCompanies.put(missing.get(index), Long.toString(ids[index])));
                }
                all.forEach(values ->
                        name.apply(values).ifPresent(company -> values.put(column.id(), madeCompanies.get(company))));
            }
        }
    }
}
