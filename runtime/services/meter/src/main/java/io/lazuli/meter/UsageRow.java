package io.lazuli.meter;

import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.Instant;

/**
 * What was used in one hour. Several rows of one hour and key add up.
 *
 * @param hour its start
 * @param quantity in {@link Meter#unit()}
 */
public record UsageRow(Instant hour, UsageKey key, BigInteger quantity) {}
