package io.lazuli.meter.bill;

import io.lazuli.kernel.Blocking;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.UsageRow;
import io.lazuli.meter.Utc;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The answer to a {@link UsageQuery}.
 *
 * @param by the key of the tag whose values name the groups; null if owners do
 */
public record UsageReport(String from, String to, Scope scope, String by, List<Line> lines) {
    private static final int MAX_LINES = 50_000;

    public record Line(
            String start, String group, String meter, String resource, String variant, BigDecimal quantity, String unit) {}

    private record Cell(String start, String group, Meter meter, String resource, String variant) {}

    /** Blocks. */
    static UsageReport read(HourlyUsage usage, UsageQuery query, Tags tags, Audience audience) {
        Map<Cell, BigInteger> sums = new TreeMap<>(Comparator.comparing(Cell::start).thenComparing(Cell::group)
                .thenComparing(Cell::meter).thenComparing(Cell::resource).thenComparing(Cell::variant));
        Blocking.await(usage.read(Utc.start(query.from()), Utc.start(query.to().plusDays(1)), page -> {
            page.forEach(row -> cellOf(row, query, tags, audience)
                    .ifPresent(cell -> sums.merge(cell, row.quantity(), BigInteger::add)));
            if (sums.size() > MAX_LINES) {
                throw MeterException.invalid("the report has more than " + MAX_LINES + " lines; ask for fewer days or owners");
            }
        }));
        List<Line> lines = new ArrayList<>();
        sums.forEach((cell, sum) -> lines.add(new Line(cell.start(), cell.group(), cell.meter().id(), cell.resource(),
                cell.variant(), new BigDecimal(sum), cell.meter().unit())));
        return new UsageReport(query.from().toString(), query.to().toString(), query.scope(),
                query.grouping().tagOrNull(), lines);
    }

    private static Optional<Cell> cellOf(UsageRow row, UsageQuery query, Tags allTags, Audience audience) {
        UsageKey key = row.key();
        String owner = key.owner().toString();
        Map<String, String> tags = allTags.of(owner, YearMonth.from(Utc.day(row.hour())));
        if (!audience.covers(query.scope(), owner, tags)) {
            return Optional.empty();
        }
        String start = switch (query.interval()) {
            case TOTAL -> query.from().toString();
            case DAY -> Utc.day(row.hour()).toString();
            case HOUR -> row.hour().toString();
        };
        String group = query.grouping().groupOf(owner, tags, audience.payers());
        return Optional.of(new Cell(start, group, key.meter(), key.resource(), key.variant()));
    }
}
