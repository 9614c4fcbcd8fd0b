package io.lazuli.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lays out the management API's bill. It computes no amounts. */
public final class BillLayout {
    private static final List<String> BILL_FIELDS = List.of("month", "estimate", "currency");
    private static final List<String> LINE_FIELDS =
            List.of("owner", "item", "from", "quantity", "unit", "price", "per", "amount");
    private static final List<String> COLUMNS = List.of("Owner", "Item", "Quantity", "Price", "Amount", "Forecast");

    private BillLayout() {}

    public static Report of(JsonNode bill) {
        List<Report.Line> lines = new ArrayList<>();
        for (JsonNode group : bill.path("groups")) {
            group.path("lines").forEach(line -> lines.add(item(line)));
            lines.add(sum(Report.Kind.SUBTOTAL, Report.groupName(bill, group.path("name").asText()), "subtotal", group));
        }
        lines.add(sum(Report.Kind.TOTAL, "Total", bill.path("currency").asText(), bill));
        int width = bill.has("forecast") ? COLUMNS.size() : COLUMNS.size() - 1;
        lines.replaceAll(line -> new Report.Line(line.kind(), line.cells().subList(0, width)));
        String title = "Bill " + bill.path("month").asText() + Report.scope(bill)
                + (bill.path("estimate").asBoolean() ? " (estimate)" : "");
        return new Report(title, notes(bill), COLUMNS.subList(0, width), Set.of("Quantity", "Amount", "Forecast"), lines,
                records(bill));
    }

    private static List<String> notes(JsonNode bill) {
        if (bill.has("forecast")) {
            return List.of(
                    "The month is open. Usage until " + bill.path("asOf").asText().replace('T', ' ').replace("Z", " UTC."),
                    "Forecast for the whole month: " + bill.path("forecast").asText() + " " + bill.path("currency").asText()
                            + ", if usage goes on as in the last 24 hours.");
        }
        return List.of(bill.path("estimate").asBoolean() ? "The bill becomes final one day after the end of its month (UTC)."
                : "Final bill for the calendar month (UTC).");
    }

    private static Report.Line item(JsonNode line) {
        String from = line.path("from").asText();
        String unit = line.path("unit").asText();
        String per = line.path("per").asLong() == 1 ? unit : line.path("per").asText() + " " + unit + "s";
        return new Report.Line(Report.Kind.ITEM, List.of(
                line.path("owner").asText(), line.path("item").asText() + (from.endsWith("-01") ? "" : " from " + from),
                line.path("quantity").asText(), line.path("price").asText() + " per " + per, line.path("amount").asText(), ""));
    }

    private static Report.Line sum(Report.Kind kind, String name, String label, JsonNode sums) {
        return new Report.Line(kind, List.of(name, label, "", "", sums.path("total").asText(), sums.path("forecast").asText()));
    }

    private static List<List<String>> records(JsonNode bill) {
        List<List<String>> records = new ArrayList<>();
        records.add(join(bill, BILL_FIELDS, LINE_FIELDS, "tag:" + bill.path("by").asText()));
        for (JsonNode group : bill.path("groups")) {
            group.path("lines").forEach(line -> records.add(
                    join(bill, Report.texts(bill, BILL_FIELDS), Report.texts(line, LINE_FIELDS), group.path("name").asText())));
        }
        return records;
    }

    private static List<String> join(JsonNode bill, List<String> ofBill, List<String> ofLine, String tag) {
        return Stream.of(ofBill, ofLine, bill.has("by") ? List.of(tag) : List.<String>of()).flatMap(List::stream).toList();
    }
}
