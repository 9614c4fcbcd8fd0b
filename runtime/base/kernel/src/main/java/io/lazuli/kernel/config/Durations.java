package io.lazuli.kernel.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lengths of time as people write them: {@code 30s}, {@code 2 min}, {@code 1,5 hours}, {@code 1h30m} or {@code PT5M}. */
public final class Durations {

    /** Such a length can still be added to any date of ours. */
    private static final Duration LONGEST = Duration.ofDays(9_999_999_999L);
    private static final Pattern PART = Pattern.compile("\\h*(" + Numbers.EXPRESSION + ")\\h*([a-z]++)\\h*");
    /** From the largest. Months and years have no fixed length. */
    private static final List<Unit> UNITS = List.of(
            new Unit("w|wks?|weeks?", 604_800_000), new Unit("d|days?", 86_400_000), new Unit("h|hrs?|hours?", 3_600_000),
            new Unit("m|mins?|minutes?", 60_000), new Unit("s|secs?|seconds?", 1_000),
            new Unit("ms|msecs?|millis|milliseconds?", 1));

    private Durations() {}

    private record Unit(String names, long millis) {}

    /**
     * Empty if the text is no length of whole milliseconds. Only 0 needs no unit.
     *
     * @throws AmbiguousTextException for {@code 1.500 s}, and for {@code 6M}, which may be months
     */
    public static Optional<Duration> parse(String text) {
        String given = text.strip();
        if (given.isEmpty() || given.length() > Numbers.MAX_CHARS) {
            return Optional.empty();
        }
        if (given.matches("\\d[\\d.,]*\\h*M")) {
            throw new AmbiguousTextException(given, given.replace("M", "min"), "the months as days");
        }
        String lower = given.toLowerCase(Locale.ROOT);
        return (lower.matches("0+") ? Optional.of(Duration.ZERO) : lower.startsWith("p") ? iso(lower) : sum(lower))
                .filter(length -> !length.isNegative() && length.compareTo(LONGEST) <= 0 && length.getNano() % 1_000_000 == 0);
    }

    private static Optional<Duration> iso(String text) {
        try {
            return Optional.of(Duration.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Each unit is smaller than the one before it. */
    private static Optional<Duration> sum(String text) {
        BigDecimal millis = BigDecimal.ZERO;
        long unitBefore = Long.MAX_VALUE;
        Matcher part = PART.matcher(text);
        for (int at = 0; at < text.length(); at = part.end()) {
            Optional<Unit> unit = part.region(at, text.length()).lookingAt()
                    ? UNITS.stream().filter(known -> part.group(2).matches(known.names())).findFirst() : Optional.empty();
            // In "1h,30m" the comma begins no fraction.
            if (unit.isEmpty() || unit.get().millis() >= unitBefore || (at > 0 && !Character.isDigit(part.group(1).charAt(0)))) {
                return Optional.empty();
            }
            Optional<BigDecimal> count = Numbers.parse(part.group(1));
            if (count.isEmpty()) {
                return Optional.empty();
            }
            unitBefore = unit.get().millis();
            millis = millis.add(count.get().multiply(BigDecimal.valueOf(unitBefore)));
        }
        return millis.stripTrailingZeros().scale() > 0 ? Optional.empty()
                : Numbers.truncated(millis).stream().mapToObj(Duration::ofMillis).findFirst();
    }
}
