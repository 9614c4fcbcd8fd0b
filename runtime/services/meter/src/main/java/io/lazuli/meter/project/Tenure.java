package io.lazuli.meter.project;

import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * From this moment on a payer has an owner's usage, until the next tenure begins. The names of the components are stored.
 *
 * @param usedBefore by {@link #counterOf}, what the hour's counters of the owner showed at that moment
 */
public record Tenure(Payer payer, long fromMillis, Map<String, BigInteger> usedBefore) {

    static String counterOf(UsageKey key) {
        return key.meter().id() + "/" + key.resource() + "/" + key.variant();
    }

    Instant hour() {
        return Instant.ofEpochMilli(fromMillis).truncatedTo(ChronoUnit.HOURS);
    }
}
