package io.lazuli.packing.compose;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the numbers, sizes and durations of a compose file. */
final class ComposeUnits {

    private static final String NUMBER = "(\\d{1,15}(?:\\.\\d{0,15})?|\\.\\d{1,15})";
    private static final Pattern DURATION = Pattern.compile("\\G" + NUMBER + "(ns|us|ms|s|m|h)");
    private static final Pattern SIZE = Pattern.compile(NUMBER + " ?(?:([kmgt])i?)?b?");
    private static final Map<String, Double> MILLIS =
            Map.of("ns", 1e-6, "us", 1e-3, "ms", 1.0, "s", 1e3, "m", 60e3, "h", 3_600e3);
    private static final int MAX_COUNT = 100_000;

    private ComposeUnits() {}

    static int count(YamlValue value) {
        if (!value.text().matches("\\d{1,9}") || Integer.parseInt(value.text()) > MAX_COUNT) {
            throw value.refusal("must be a whole number from 0 to " + MAX_COUNT);
        }
        return Integer.parseInt(value.text());
    }

    static long millis(YamlValue value) {
        String text = value.text().equals("0") ? "0s" : value.text();
        List<MatchResult> parts = DURATION.matcher(text).results().toList();
        if (parts.isEmpty() || parts.getLast().end() != text.length()) {
            throw value.refusal("must be a duration such as 10s or 1m30s");
        }
        return Math.round(parts.stream()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * MILLIS.get(part.group(2))).sum());
    }

    /** As a {@code service.conf} writes it. */
    static String duration(long millis) {
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }

    /** It rounds up. */
    static long mebibytes(YamlValue value) {
        return Math.ceilDiv(bytes(value, value.text()), 1 << 20);
    }

    /** @param text the value or a part of it */
    static long bytes(YamlValue value, String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw value.refusal("must be a size such as 512m or 2g");
        }
        int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
        return (long) Math.ceil(Double.parseDouble(size.group(1)) * Math.pow(1_024, power));
    }

    static long millicores(YamlValue value) {
        if (!value.text().matches(NUMBER)) {
            throw value.refusal("must be a number of cores such as 0.5");
        }
        return Math.round(Double.parseDouble(value.text()) * 1_000);
    }
}
