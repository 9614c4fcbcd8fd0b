package io.lazuli.meter.bill;

import java.math.BigDecimal;

/**
 * {@code amount = quantity * price / per}, rounded half up to the currency's smallest unit.
 *
 * @param from the first day of the month on which this price sheet applies
 */
public record BillLine(
        String owner, String item, String from, BigDecimal quantity, String unit, BigDecimal price, long per,
        BigDecimal amount) {}
