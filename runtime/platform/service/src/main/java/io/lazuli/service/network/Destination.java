package io.lazuli.service.network;

import io.lazuli.kernel.AddressRange;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Addresses with some of their TCP and UDP ports. With {@link PortRange#ALL} it stands for all protocols. */
public record Destination(AddressRange addresses, PortRange ports) {

    private static final Pattern WITH_PORTS = Pattern.compile("(?:\\[([^]]+)]|([^:]+)):([^:]+)");

    /** Reads such as {@code 10.0.0.0/8}, {@code 10.1.2.3:5432}, {@code 2001:db8::/32} or {@code [2001:db8::/32]:80-89}. */
    public static Optional<Destination> parse(String text) {
        Matcher parts = WITH_PORTS.matcher(text.strip());
        if (!parts.matches()) {
            return AddressRange.parse(text).map(addresses -> new Destination(addresses, PortRange.ALL));
        }
        return AddressRange.parse(parts.group(parts.group(1) == null ? 2 : 1))
                .flatMap(addresses -> PortRange.parse(parts.group(3)).map(ports -> new Destination(addresses, ports)));
    }

    public boolean contains(InetSocketAddress address) {
        return addresses.contains(address.getAddress()) && ports.contains(address.getPort());
    }

    public boolean overlaps(Destination other) {
        return addresses.overlaps(other.addresses) && ports.overlaps(other.ports);
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        String text = addresses.text();
        return ports.equals(PortRange.ALL) ? text : (text.contains(":") ? "[" + text + "]" : text) + ":" + ports;
    }
}
