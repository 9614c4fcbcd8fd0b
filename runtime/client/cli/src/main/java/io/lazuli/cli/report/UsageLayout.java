package io.lazuli.cli.report;

import io.lazuli.api.meter.BillingApi;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lays out the management API's usage report. People get handy units; the records keep those of the meters. */
public final class UsageLayout {
    private static final List<String> FIELDS = List.of("start", "group", "meter", "resource", "variant", "quantity", "unit");
    private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");
    private static final BigDecimal KIBI = BigDecimal.valueOf(1024);
    private static final BigDecimal HOUR_SECONDS = BigDecimal.valueOf(3600);
    private static final int DECIMALS = 3;

    private UsageLayout() {}

    /** With {@code timed}, each line shows its hour or day. */
    public static Report of(BillingApi.Usage usage, boolean timed) {
        List<String> columns = List.of("Start", usage.by() != null ? "Tag" : "Owner", "Meter", "Of", "Kind", "Quantity", "Unit");
        int first = timed ? 0 : 1;
        List<Report.Line> lines = new ArrayList<>();
        List<List<String>> records = new ArrayList<>(List.of(FIELDS));
        for (BillingApi.UsageLine line : usage.lines()) {
            records.add(List.of(line.start(), line.group(), line.meter(), line.resource(), line.variant(),
                    Report.exact(line.quantity()), line.unit()));
            String meter = line.meter();
            List<String> cells = new ArrayList<>(List.of(
                    line.start(), Report.groupName(usage.by(), line.group()), meter,
                    line.resource(), line.variant() + (meter.equals("instances") ? " MiB" : "")));
            cells.addAll(handy(line.quantity(), line.unit()));
            lines.add(new Report.Line(Report.Kind.ITEM, cells.subList(first, cells.size())));
        }
        String days = "From " + usage.from() + " to " + usage.to() + " (UTC)";
        return new Report("Usage" + Report.scope(usage.scope(), usage.project()),
                List.of(days + (lines.isEmpty() ? " nothing was counted." : ".")),
                columns.subList(first, columns.size()), Set.of("Quantity"), lines, records);
    }

    private static List<String> handy(BigDecimal quantity, String unit) {
        return switch (unit) {
            case "instance-seconds" -> List.of(divide(quantity, HOUR_SECONDS).toPlainString(), "hours");
            case "byte-seconds" -> bytes(divide(quantity, HOUR_SECONDS), "-hours");
            case "bytes" -> bytes(quantity, "");
            default -> List.of(quantity.toPlainString(), unit);
        };
    }

    private static List<String> bytes(BigDecimal quantity, String suffix) {
        int power = 0;
        while (power + 1 < BYTE_UNITS.size() && quantity.compareTo(KIBI.pow(power + 1)) >= 0) {
            power++;
        }
        return List.of(divide(quantity, KIBI.pow(power)).toPlainString(), BYTE_UNITS.get(power) + suffix);
    }

    private static BigDecimal divide(BigDecimal quantity, BigDecimal divisor) {
        return quantity.divide(divisor, DECIMALS, RoundingMode.HALF_UP).stripTrailingZeros();
    }
}
