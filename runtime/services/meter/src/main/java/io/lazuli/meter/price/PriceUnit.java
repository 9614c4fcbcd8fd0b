package io.lazuli.meter.price;

import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What a price is for. The first unit of a meter also shows usage that has no price. */
public enum PriceUnit {
    INSTANCE_HOUR("hour", Meter.INSTANCES),
    MEMORY_GIB_HOUR("GiB-hour", Meter.INSTANCES),
    GIB_MONTH("GiB-month", Meter.STORAGE),
    REQUEST("request", Meter.TRANSACTIONS),
    GIB("GiB", Meter.INGRESS, Meter.EGRESS);

    /** Of a billed quantity. Amounts come from the rounded quantity, so that a reader can check them. */
    private static final int DECIMALS = 6;
    private static final long GIB_BYTES = 1L << 30;
    private static final long GIB_MIB = 1L << 10;

    private final String word;
    private final List<Meter> meters;

    PriceUnit(String word, Meter... meters) {
        this.word = word;
        this.meters = List.of(meters);
    }

    public static List<PriceUnit> of(Meter meter) {
        return Arrays.stream(values()).filter(unit -> unit.meters.contains(meter)).toList();
    }

    public String word() {
        return word;
    }

    /** The sum of what the meters have counted, in this unit. */
    public BigDecimal quantity(Map<UsageKey, BigInteger> counted, YearMonth month) {
        BigInteger sum = counted.entrySet().stream().map(count -> count.getValue().multiply(weight(count.getKey())))
                .reduce(BigInteger.ZERO, BigInteger::add);
        long divisor = switch (this) {
            case INSTANCE_HOUR -> TimeUnit.HOURS.toSeconds(1);
            case MEMORY_GIB_HOUR -> GIB_MIB * TimeUnit.HOURS.toSeconds(1);
            case GIB_MONTH -> GIB_BYTES * TimeUnit.DAYS.toSeconds(month.lengthOfMonth());
            case REQUEST -> 1;
            case GIB -> GIB_BYTES;
        };
        return new BigDecimal(sum).divide(BigDecimal.valueOf(divisor), DECIMALS, RoundingMode.HALF_UP);
    }

    private BigInteger weight(UsageKey key) {
        return this == MEMORY_GIB_HOUR ? new BigInteger(key.variant()) : BigInteger.ONE;
    }
}
