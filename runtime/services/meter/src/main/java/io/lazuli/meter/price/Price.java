package io.lazuli.meter.price;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * One line of a price sheet.
 *
 * @param item {@code meter[/resource[/variant]]}
 * @param per how many units each price is for
 * @param steps ascending, the first above 0; a free amount is a step with the price 0
 */
public record Price(String item, PriceUnit unit, long per, List<Step> steps) {

    public record Step(BigDecimal above, BigDecimal price) {}

    public record Portion(BigDecimal quantity, BigDecimal price) {}

    /** Divides a quantity among the steps, after {@code before} was used earlier in the month. Never empty. */
    public List<Portion> portions(BigDecimal before, BigDecimal quantity) {
        List<Portion> portions = new ArrayList<>();
        BigDecimal end = before.add(quantity);
        for (Step step : steps.reversed()) {
            if (step.above().compareTo(before) <= 0) {
                portions.addFirst(new Portion(end.subtract(before), step.price()));
                break;
            }
            if (step.above().compareTo(end) < 0) {
                portions.addFirst(new Portion(end.subtract(step.above()), step.price()));
                end = step.above();
            }
        }
        return portions;
    }
}
