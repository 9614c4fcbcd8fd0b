package io.lazuli.kernel.config;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Numbers of bytes as people write them: {@code 512M}, {@code 1,5 GiB} or {@code 2 gigabytes}. GB counts in 1,000, and Gi and
 * GiB in 1,024. The methods give nothing for a text that is no size, and throw {@link AmbiguousTextException} for
 * {@code 1.500 GB}.
 */
public final class Sizes {

    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final String PREFIXES = "kmgtp";
    private static final Pattern SIZE = Pattern.compile("\\h*(" + Numbers.EXPRESSION + ")\\h*"
            + "(?:(?<prefix>[kmgtp]i?|kilo|mega|giga|tera|peta|[kmgtp][ie]bi)?(?<bytes>b|bytes?)?)\\h*");

    private Sizes() {}

    /** Of disks and networks, where a bare G is a GB. */
    public static OptionalLong ofStorage(String text) {
        return parse(text, 1_000, Long.MAX_VALUE);
    }

    /**
     * Of memory and in configuration files, where a bare G is a GiB.
     *
     * @param maxBytes the most that makes sense; with 64 GiB, {@code 1.125G} has only one reading
     */
    public static OptionalLong ofMemory(String text, long maxBytes) {
        return parse(text, 1_024, maxBytes);
    }

    /** Returns a text such as {@code 1.5 GiB}. */
    public static String format(double bytes) {
        int unit = 0;
        double value = bytes;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, UNITS[unit]);
    }

    private static OptionalLong parse(String text, int bareBase, long maxBytes) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (text.length() > Numbers.MAX_CHARS || !size.matches()) {
            return OptionalLong.empty();
        }
        String prefix = size.group("prefix");
        BigDecimal unit = prefix == null ? BigDecimal.ONE
                : BigDecimal.valueOf(prefix.endsWith("i") ? 1_024 : size.group("bytes") == null ? bareBase : 1_000)
                        .pow(PREFIXES.indexOf(prefix.charAt(0)) + 1);
        String digits = size.group(1);
        Optional<BigDecimal> count = Numbers.parse(digits, ',')
                .filter(grouped -> grouped.multiply(unit).compareTo(BigDecimal.valueOf(maxBytes)) > 0)
                .flatMap(tooLarge -> Numbers.parse(digits, '.')).filter(fraction -> digits.contains("."))
                .or(() -> Numbers.parse(digits));
        return count.map(unit::multiply).map(Numbers::truncated).orElse(OptionalLong.empty());
    }
}
