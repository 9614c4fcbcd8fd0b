package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.kernel.AddressRange;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the lists of requests for network rules. A refusal is an {@link ApiException} that names the cause. Pure. */
final class NetworkEntries {

    private static final int MAX_ENTRY_CHARS = 300;
    private static final Pattern HOST_NAME = Pattern.compile("[\\w*.-]*[A-Za-z][\\w.-]*(:[0-9-]+)?");
    /** Some tools read such a number as octal. */
    private static final Pattern LEADING_ZERO = Pattern.compile("^0[0-9]+\\.|\\.0[0-9]");
    /** A connection to an unspecified address goes to loopback too. */
    private static final List<AddressRange> LOOPBACK =
            Stream.of("127.0.0.0/8", "0.0.0.0", "::/127").map(text -> AddressRange.parse(text).orElseThrow()).toList();

    private NetworkEntries() {}

    /** Empty for no limit. */
    static Optional<List<Destination>> egress(List<String> entries) {
        return entries.equals(List.of(NetworkApi.ALL)) ? Optional.empty()
                : Optional.of(entries.equals(List.of(NetworkApi.NONE)) ? List.of() : destinations(entries));
    }

    static List<Destination> destinations(List<String> entries) {
        return checked(entries).map(NetworkEntries::destination).distinct().toList();
    }

    static List<Destination> opened(List<String> entries) {
        List<Destination> destinations = destinations(entries);
        for (Destination one : destinations) {
            boolean single = LOOPBACK.getFirst().overlaps(one.addresses()) && one.addresses().hostBits() == 0
                    && one.ports().first() == one.ports().last();
            if (!single && LOOPBACK.stream().anyMatch(one.addresses()::overlaps)) {
                throw ApiException.invalid("'" + one + "' reaches the loopback of the nodes, which is opened only as one IPv4 "
                        + "address with one port, such as 127.0.0.1:5432");
            }
        }
        return destinations;
    }

    static List<PortRange> publicPorts(List<String> entries) {
        return entries.equals(List.of(NetworkApi.NONE)) ? List.of() : checked(entries)
                .map(text -> PortRange.parse(text).orElseThrow(() -> ApiException.invalid("'" + text
                        + "' is no port or range of ports from 1 to 65535; write such as 2222 or 2200-2299, or only none")))
                .distinct().sorted(Comparator.comparingInt(PortRange::first)).toList();
    }

    private static Stream<String> checked(List<String> entries) {
        if (entries.isEmpty() || entries.size() > RuleList.MAX_ENTRIES) {
            throw ApiException.invalid("give 1 to " + RuleList.MAX_ENTRIES + " entries, not " + entries.size());
        }
        for (String text : entries) {
            if (text == null || text.length() > MAX_ENTRY_CHARS) {
                throw ApiException.invalid("an entry must be a text of at most " + MAX_ENTRY_CHARS + " characters");
            }
            if (text.contains(",")) {
                throw ApiException.invalid("'" + text + "' has a comma; give each entry as an argument of its own");
            }
        }
        return entries.stream();
    }

    private static Destination destination(String text) {
        return Destination.parse(text).filter(parsed -> !LEADING_ZERO.matcher(text).find())
                .orElseThrow(() -> ApiException.invalid("'" + text + "' " + fault(text)
                        + "; write such as 192.0.2.7, 10.0.0.0/8, 10.1.2.3:5432 or [2001:db8::/32]:443"));
    }

    private static String fault(String text) {
        if (text.equals(NetworkApi.ALL) || text.equals(NetworkApi.NONE)) {
            return "is allowed only as the one entry of egress";
        }
        if (text.contains("://") || HOST_NAME.matcher(text).matches()) {
            return "is a " + (text.contains("://") ? "URL" : "host name") + ", but rules take IP addresses";
        }
        if (LEADING_ZERO.matcher(text).find()) {
            return "has a number with a leading zero";
        }
        return Destination.parse(text.substring(0, text.lastIndexOf(':') + 1) + "1")
                .filter(mended -> !mended.ports().equals(PortRange.ALL)).isPresent()
                ? "does not end with a port or a range of ports from 1 to 65535" : "is no IP address or network";
    }
}
