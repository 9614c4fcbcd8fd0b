package io.lazuli.cli.report;

import static io.lazuli.cli.report.Report.exact;

import io.lazuli.api.meter.BillingApi;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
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
            group.lines().forEach(line -> lines.add(item(line)));
            lines.add(sum(Report.Kind.SUBTOTAL, Report.groupName(bill.by(), group.name()), "subtotal", group.total(),
                    group.forecast()));
        }
        lines.add(sum(Report.Kind.TOTAL, "Total", bill.currency(), bill.total(), bill.forecast()));
        int width = bill.forecast() != null ? COLUMNS.size() : COLUMNS.size() - 1;
        lines.replaceAll(line -> new Report.Line(line.kind(), line.cells().subList(0, width)));
        String title = "Bill " + bill.month() + Report.scope(bill.scope()) + (bill.estimate() ? " (estimate)" : "");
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

    private static Report.Line item(BillingApi.BillLine line) {
        String from = line.from();
        String unit = line.unit();
        String per = line.per() == 1 ? unit : line.per() + " " + unit + "s";
        return new Report.Line(Report.Kind.ITEM, List.of(
                line.owner(), line.item() + (from.endsWith("-01") ? "" : " from " + from),
                exact(line.quantity()), exact(line.price()) + " per " + per, exact(line.amount()), ""));
    }

    private static Report.Line sum(Report.Kind kind, String name, String label, BigDecimal total, BigDecimal forecast) {
        return new Report.Line(kind, List.of(name, label, "", "", exact(total), exact(forecast)));
    }

    private static List<List<String>> records(BillingApi.Bill bill) {
        List<List<String>> records = new ArrayList<>(List.of(withTag(bill, FIELDS, "tag:" + bill.by())));
        for (BillingApi.BillGroup group : bill.groups()) {
            group.lines().forEach(line -> records.add(withTag(bill, List.of(
                    bill.month(), String.valueOf(bill.estimate()), bill.currency(), line.owner(), line.item(), line.from(),
                    exact(line.quantity()), line.unit(), exact(line.price()), String.valueOf(line.per()), exact(line.amount())),
                    group.name())));
        }
        return records;
    }

    private static List<String> withTag(BillingApi.Bill bill, List<String> cells, String tag) {
        return bill.by() == null ? cells : Stream.concat(cells.stream(), Stream.of(tag)).toList();
    }
}
