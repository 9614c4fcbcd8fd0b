package io.lazuli.meter.bill;

import java.math.BigDecimal;
import java.util.List;

/**
 * A view of {@link Charges}.
 *
 * @param by the key of the tag whose values name the groups; null if owners do
 * @param forecast null if the month has ended
 */
public record Bill(
        String month, boolean estimate, String asOf, String currency, Scope scope, String by, BigDecimal total,
        BigDecimal forecast, List<Group> groups) {

    /** The name is empty for those that lack the tag. */
    public record Group(String name, BigDecimal total, BigDecimal forecast, List<BillLine> lines) {}
}
