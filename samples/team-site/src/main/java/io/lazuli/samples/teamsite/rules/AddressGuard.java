package io.lazuli.samples.teamsite.rules;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides where a webhook may connect: to public addresses, and to what the operator has listed. */
final class AddressGuard {

    static final String SETTING = "WEBHOOK_ALLOWED_HOSTS";
    static final int MAX_PORT = 65_535;

    /** The first are for IPv4, with the address by which Azure serves its machines. The last are Teredo and its neighbours. */
    private static final List<Network> NOT_PUBLIC = Stream.of("0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8",
            "168.63.129.16", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.168.0.0/16", "198.18.0.0/15", "224.0.0.0/3",
            "2001::/23").map(AddressGuard::network).toList();
    /** No other address of IPv6 is public. */
    private static final Network GLOBAL_UNICAST = network("2000::/3");
    private static final Network NAT64 = network("64:ff9b::/96");
    private static final Network SIX_TO_FOUR = network("2002::/16");
    /** Java reads this prefix as IPv4, so it cannot be a {@link Network}. */
    private static final byte[] MAPPED = HexFormat.of().parseHex("00000000000000000000ffff");
    private static final int IPV4_BYTES = 4;

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):(\\d{1,5})");
    private static final Pattern HOST_NAME = Pattern.compile("(?:[\\w-]+\\.)*[a-z][\\w-]*");

    /** @param port 0 for all */
    private record Listed(String hostName, Optional<Network> network, int port) {

        boolean allows(String host, InetAddress address, int wantedPort) {
            return (port == 0 || port == wantedPort)
                    && network.map(range -> range.contains(address.getAddress())).orElse(hostName.equalsIgnoreCase(host));
        }
    }

    private final List<Listed> listed;

    /** @throws IllegalArgumentException if the setting has an entry that cannot be read */
    AddressGuard(String setting) {
        listed = Stream.of(setting.toLowerCase(Locale.ROOT).split("[\\s,]+")).filter(entry -> !entry.isEmpty())
                .map(AddressGuard::listed).toList();
    }

    private static Listed listed(String entry) {
        Matcher withPort = WITH_PORT.matcher(entry);
        boolean hasPort = withPort.matches();
        String host = (hasPort ? withPort.group(1) : entry).replaceFirst("^\\[(.+)]$", "$1");
        int port = hasPort ? Integer.parseInt(withPort.group(2)) : 0;
        Optional<Network> network = Network.parse(host);
        if ((network.isEmpty() && !HOST_NAME.matcher(host).matches()) || (hasPort && (port == 0 || port > MAX_PORT))) {
            throw new IllegalArgumentException(SETTING + " has '" + entry + "', which is no host, address or range of addresses");
        }
        return new Listed(host, network, port);
    }

    private static Network network(String text) {
        return Network.parse(text).orElseThrow();
    }

    /**
     * @param address one that the host has
     * @param own those of this machine
     */
    boolean allows(String host, InetAddress address, int port, List<InetAddress> own) {
        byte[] target = target(address.getAddress());
        return listed.stream().anyMatch(entry -> entry.allows(host, address, port))
                || (isPublic(target) && own.stream().noneMatch(mine -> Arrays.equals(target(mine.getAddress()), target)));
    }

    private static boolean isPublic(byte[] address) {
        return (address.length == IPV4_BYTES || GLOBAL_UNICAST.contains(address))
                && NOT_PUBLIC.stream().noneMatch(network -> network.contains(address));
    }

    /** The address of IPv4 that one of IPv6 leads to, or else the address itself. */
    private static byte[] target(byte[] address) {
        if (address.length > IPV4_BYTES
                && (NAT64.contains(address) || Arrays.equals(Arrays.copyOf(address, MAPPED.length), MAPPED))) {
            return Arrays.copyOfRange(address, address.length - IPV4_BYTES, address.length);
        }
        return SIX_TO_FOUR.contains(address) ? Arrays.copyOfRange(address, 2, 2 + IPV4_BYTES) : address;
    }
}
