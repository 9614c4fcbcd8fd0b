package io.lazuli.cli.report;

import static io.lazuli.cli.report.Report.exact;

import io.lazuli.api.Resource;
import io.lazuli.api.meter.BillingApi;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lays out the management API's bill. It computes no amounts. */
public final class BillLayout {
    private static final List<String> FIELDS =
            List.of("month", "estimate", "currency", "owner", "item", "from", "quantity", "unit", "price", "per", "amount");
    private static final List<String> COLUMNS = List.of("Owner", "Item", "Quantity", "Price", "Amount", "Forecast");

    private BillLayout() {}

    public static Report of(BillingApi.Bill bill) {
        List<Report.Line> lines = new ArrayList<>();
        for (BillingApi.BillGroup group : bill.groups()) {
            group.lines().forEach(line -> lines.add(item(line, bill.project() == null)));
            lines.add(sum(Report.Kind.SUBTOTAL, Report.groupName(bill.by(), group.name()), "subtotal", group.total(),
                    group.forecast()));
        }
        lines.add(sum(Report.Kind.TOTAL, "Total", bill.currency(), bill.total(), bill.forecast()));
        int width = bill.forecast() != null ? COLUMNS.size() : COLUMNS.size() - 1;
        lines.replaceAll(line -> new Report.Line(line.kind(), line.cells().subList(0, width)));
        String title = "Bill " + bill.month() + Report.scope(bill.scope(), bill.project())
                + (bill.estimate() ? " (estimate)" : "");
        return new Report(title, notes(bill), COLUMNS.subList(0, width), Set.of("Quantity", "Amount", "Forecast"), lines,
                records(bill));
    }

    private static List<String> notes(BillingApi.Bill bill) {
        if (bill.forecast() != null) {
            return List.of(
                    "The month is open. Usage until " + bill.asOf().replace('T', ' ').replace("Z", " UTC."),
                    "Forecast for the whole month: " + exact(bill.forecast()) + " " + bill.currency()
                            + ", if usage goes on as in the last 24 hours.");
        }
        return List.of(bill.estimate() ? "The bill becomes final one day after the end of its month (UTC)."
                : "Final bill for the calendar month (UTC).");
    }

    private static Report.Line item(BillingApi.BillLine line, boolean showsProject) {
        String owner = line.owner() + (showsProject && line.project() != null ? " in " + line.project() : "");
        String from = line.from();
        String unit = line.unit();
        String per = line.per() == 1 ? unit : line.per() + " " + unit + "s";
        return new Report.Line(Report.Kind.ITEM, List.of(
                owner, line.item() + (from.endsWith("-01") ? "" : " from " + from),
                exact(line.quantity()), exact(line.price()) + " per " + per, exact(line.amount()), ""));
    }

    private static Report.Line sum(Report.Kind kind, String name, String label, BigDecimal total, BigDecimal forecast) {
        return new Report.Line(kind, List.of(name, label, "", "", exact(total), exact(forecast)));
    }

    private static List<List<String>> records(BillingApi.Bill bill) {
        boolean hasProjects =
                bill.groups().stream().flatMap(group -> group.lines().stream()).anyMatch(line -> line.project() != null);
        List<List<String>> records =
                new ArrayList<>(List.of(with(with(FIELDS, bill.by() != null, "tag:" + bill.by()), hasProjects, "project")));
        for (BillingApi.BillGroup group : bill.groups()) {
            for (BillingApi.BillLine line : group.lines()) {
                List<String> cells = List.of(
                        bill.month(), String.valueOf(bill.estimate()), bill.currency(), line.owner(), line.item(), line.from(),
                        exact(line.quantity()), line.unit(), exact(line.price()), String.valueOf(line.per()),
                        exact(line.amount()));
                records.add(with(with(cells, bill.by() != null, group.name()), hasProjects,
                        Objects.requireNonNullElse(line.project(), Resource.DEFAULT_PROJECT)));
            }
        }
        return records;
    }

    private static List<String> with(List<String> cells, boolean wanted, String further) {
        return wanted ? Stream.concat(cells.stream(), Stream.of(further)).toList() : cells;
    }
}
