package io.lazuli.service.network;

import io.lazuli.kernel.HostPort;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ports from {@code first} to {@code last}, both included. */
public record PortRange(int first, int last) {

    public static final PortRange ALL = new PortRange(1, HostPort.MAX_PORT);

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,5})(?: *- *([0-9]{1,5}))?");

    /** Reads {@code 443} or {@code 2200-2299}. */
    public static Optional<PortRange> parse(String text) {
        return Optional.of(TEXT.matcher(text.strip())).filter(Matcher::matches)
                .map(parts -> new PortRange(
                        Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(parts.group(2) == null ? 1 : 2))))
                .filter(range -> ALL.contains(range.first) && ALL.contains(range.last) && range.first <= range.last);
    }

    public boolean contains(int port) {
        return port >= first && port <= last;
    }

    public boolean overlaps(PortRange other) {
        return first <= other.last && other.first <= last;
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        return first == last ? Integer.toString(first) : first + "-" + last;
    }
}
