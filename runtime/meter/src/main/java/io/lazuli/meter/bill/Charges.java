package io.lazuli.meter.bill;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What all owners owe for a month. It is stored once it is final.
 *
 * @param asOf the end of the time that it covers
 * @param tags by owner
 * @param forecast the lines that are expected at the end of the month; null if it has ended
 */
public record Charges(
        String month, boolean estimate, String asOf, String currency, Map<String, Map<String, String>> tags, List<BillLine> lines,
        List<BillLine> forecast) {

    public boolean covers(Scope scope, String owner) {
        return scope.covers(owner, tags.getOrDefault(owner, Map.of()));
    }

    /** The part of a scope, grouped by the values of a tag, or by owner if {@code byTag} is empty. */
    public Bill bill(Scope scope, String byTag) {
        String key = byTag.isEmpty() ? null : Tags.key(byTag);
        Function<BillLine, String> groupOf =
                line -> key == null ? line.owner() : tags.getOrDefault(line.owner(), Map.of()).getOrDefault(key, "");
        List<BillLine> owed = within(scope, lines);
        List<BillLine> expected = within(scope, forecast == null ? lines : forecast);
        Map<String, List<BillLine>> owedByGroup = owed.stream().collect(Collectors.groupingBy(groupOf));
        List<Bill.Group> groups = new ArrayList<>();
        new TreeMap<>(expected.stream().collect(Collectors.groupingBy(groupOf))).forEach((name, expectedOfGroup) -> {
            List<BillLine> own = owedByGroup.getOrDefault(name, List.of());
            groups.add(new Bill.Group(name, sum(own), forecast == null ? null : sum(expectedOfGroup), own));
        });
        return new Bill(month, estimate, asOf, currency, scope, key, sum(owed), forecast == null ? null : sum(expected), groups);
    }

    private List<BillLine> within(Scope scope, List<BillLine> all) {
        return all.stream().filter(line -> covers(scope, line.owner())).toList();
    }

    private BigDecimal sum(List<BillLine> some) {
        BigDecimal zero = BigDecimal.valueOf(0, Currency.getInstance(currency).getDefaultFractionDigits());
        return some.stream().map(BillLine::amount).reduce(zero, BigDecimal::add);
    }
}
