package io.lazuli.meter.bill;

import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What all owners owe for a month. It is stored once it is final. Its owners are holdings ({@link Payer}).
 *
 * @param asOf the end of the time that it covers
 * @param tags by owner
 * @param forecast the lines that are expected at the end of the month; null if it has ended
 */
public record Charges(
        String month, boolean estimate, String asOf, String currency, Map<String, Map<String, String>> tags, List<BillLine> lines,
        List<BillLine> forecast) {

    public boolean covers(Audience audience, Scope scope, String holding) {
        return audience.covers(scope, holding, tagsOf(holding));
    }

    /** For a cloud without projects. It is grouped by the values of a tag, or by owner if {@code byTag} is empty. */
    public Bill bill(Scope scope, String byTag) {
        return bill(Audience.ofAll(Payers.NONE), scope, new Grouping(byTag, false));
    }

    /** Its sums have only what the audience and the scope cover. */
    public Bill bill(Audience audience, Scope scope, Grouping grouping) {
        Function<BillLine, String> groupOf = line -> grouping.groupOf(line.owner(), tagsOf(line.owner()), audience.payers());
        List<BillLine> owed = within(audience, scope, lines);
        List<BillLine> expected = within(audience, scope, forecast == null ? lines : forecast);
        Map<String, List<BillLine>> owedByGroup = owed.stream().collect(Collectors.groupingBy(groupOf));
        List<Bill.Group> groups = new ArrayList<>();
        new TreeMap<>(expected.stream().collect(Collectors.groupingBy(groupOf))).forEach((name, expectedOfGroup) -> {
            List<BillLine> own = owedByGroup.getOrDefault(name, List.of());
            groups.add(new Bill.Group(name, sum(own), forecast == null ? null : sum(expectedOfGroup), own));
        });
        return new Bill(month, estimate, asOf, currency, scope, grouping.tagOrNull(), sum(owed),
                forecast == null ? null : sum(expected), groups);
    }

    private Map<String, String> tagsOf(String holding) {
        return tags.getOrDefault(holding, Map.of());
    }

    private List<BillLine> within(Audience audience, Scope scope, List<BillLine> all) {
        return all.stream().filter(line -> covers(audience, scope, line.owner())).toList();
    }

    private BigDecimal sum(List<BillLine> some) {
        BigDecimal zero = BigDecimal.valueOf(0, Currency.getInstance(currency).getDefaultFractionDigits());
        return some.stream().map(BillLine::amount).reduce(zero, BigDecimal::add);
    }
}
