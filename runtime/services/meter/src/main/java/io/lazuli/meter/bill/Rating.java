package io.lazuli.meter.bill;

import io.lazuli.meter.price.Price;
import io.lazuli.meter.price.PriceSheet;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * Turns the usage of a month into lines. Steps count per owner, and go on across a change of prices.
 *
 * @param sheets by the first day of the month on which they apply
 */
record Rating(YearMonth month, NavigableMap<LocalDate, PriceSheet> sheets) {

    private record Position(Owner owner, Price price) {}

    Currency currency() {
        return sheets.firstEntry().getValue().currency();
    }

    /** In the order of owner, item, date and step. */
    List<BillLine> lines(DailyUsage usage) {
        List<BillLine> lines = new ArrayList<>();
        sheets.forEach((from, sheet) -> {
            LocalDate until = Objects.requireNonNullElse(sheets.higherKey(from), month.plusMonths(1).atDay(1));
            Map<Position, BigDecimal> before = quantities(sheet, usage.sum(month.atDay(1), from));
            quantities(sheet, usage.sum(from, until)).forEach((position, quantity) -> position.price()
                    .portions(before.getOrDefault(position, BigDecimal.ZERO), quantity)
                    .forEach(portion -> lines.add(line(position, from, portion))));
        });
        lines.sort(Comparator.comparing(BillLine::owner).thenComparing(BillLine::item));
        return lines;
    }

    private Map<Position, BigDecimal> quantities(PriceSheet sheet, Map<UsageKey, BigInteger> counts) {
        Map<Position, Map<UsageKey, BigInteger>> positions = new HashMap<>();
        counts.forEach((key, count) -> positions
                .computeIfAbsent(new Position(key.owner(), sheet.priceOf(key)), unused -> new HashMap<>()).put(key, count));
        Map<Position, BigDecimal> quantities = new HashMap<>();
        positions.forEach((position, counted) -> quantities.put(position, position.price().unit().quantity(counted, month)));
        return quantities;
    }

    private BillLine line(Position position, LocalDate from, Price.Portion portion) {
        Price price = position.price();
        BigDecimal amount = portion.quantity().multiply(portion.price())
                .divide(BigDecimal.valueOf(price.per()), currency().getDefaultFractionDigits(), RoundingMode.HALF_UP);
        return new BillLine(position.owner().toString(), price.item(), from.toString(), portion.quantity().stripTrailingZeros(),
                price.unit().word(), portion.price(), price.per(), amount);
    }
}
