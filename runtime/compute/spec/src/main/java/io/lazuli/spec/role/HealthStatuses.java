package io.lazuli.spec.role;

import java.util.BitSet;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A set of HTTP statuses, written as in {@code 200-299, 401, 3xx}. Immutable. */
public final class HealthStatuses {

    private static final Pattern ITEM = Pattern.compile("([2-5])xx|([2-5]\\d\\d)(?:-([2-5]\\d\\d))?");

    private final BitSet statuses = new BitSet();

    private HealthStatuses() {}

    /** @throws IllegalArgumentException with a sentence for the user */
    public static HealthStatuses parse(String text) {
        HealthStatuses parsed = new HealthStatuses();
        for (String item : text.strip().replaceAll("\\s*(?:[-\u2013]|\\.\\.)\\s*", "-").split("\\s*[,;\\s]\\s*", -1)) {
            Matcher found = ITEM.matcher(item.toLowerCase(Locale.ROOT));
            if (!found.matches()) {
                throw new IllegalArgumentException(
                        "must be statuses from 200 to 599, such as \"200-299, 401\", not '" + text + "'");
            }
            int first = found.group(1) != null ? 100 * Integer.parseInt(found.group(1)) : Integer.parseInt(found.group(2));
            int last = found.group(1) != null ? first + 99 : found.group(3) != null ? Integer.parseInt(found.group(3)) : first;
            if (last < first) {
                throw new IllegalArgumentException("has the range " + item + ", which ends before it begins");
            }
            parsed.statuses.set(first, last + 1);
        }
        return parsed;
    }

    public boolean contains(int status) {
        return status >= 0 && statuses.get(status);
    }

    /** The same text for the same set. */
    @Override
    public String toString() {
        StringJoiner ranges = new StringJoiner(",");
        int first = statuses.nextSetBit(0);
        while (first >= 0) {
            int last = statuses.nextClearBit(first) - 1;
            ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
            first = statuses.nextSetBit(last + 1);
        }
        return ranges.toString();
    }
}
