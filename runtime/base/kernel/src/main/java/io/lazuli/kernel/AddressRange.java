package io.lazuli.kernel;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * IP addresses with a common prefix.
 *
 * @param prefix an address without its last {@code hostBits} bits
 */
public record AddressRange(int addressBytes, BigInteger prefix, int hostBits) {

    private static final Pattern CIDR = Pattern.compile("([0-9A-Fa-f:.]+)(?:/([0-9]{1,3}))?");
    private static final Pattern ZEROS = Pattern.compile("(?:^|:)(0(?::0)+)(?::|$)");
    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f]*:[0-9A-Fa-f:.]+");

    /** Reads a setting that lists addresses and ranges. */
    public static List<AddressRange> listOf(SettingsReader keys, String key) {
        return keys.strings(key).stream().map(text -> parse(text).orElseThrow(
                () -> keys.wrong(key, "must list IP addresses or ranges such as 10.0.0.0/8, not '" + text + "'"))).toList();
    }

    /** Reads an address or a range in CIDR notation. Names are not resolved. */
    public static Optional<AddressRange> parse(String text) {
        Matcher parts = CIDR.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int hostBits = parts.group(2) == null ? 0 : (text.contains(":") ? 128 : 32) - Integer.parseInt(parts.group(2));
        return hostBits < 0 ? Optional.empty() : address(parts.group(1)).map(InetAddress::getAddress)
                // An IPv4-mapped address with a prefix below 96 would stand for every IPv4 address.
                .filter(first -> hostBits <= Byte.SIZE * first.length).map(first -> around(first, hostBits));
    }

    /** Reads one address. Names are not resolved. An IPv4-mapped address is returned as IPv4. */
    public static Optional<InetAddress> address(String text) {
        try {
            if (IPV4.matcher(text).matches()) {
                return ipv4(text.split("\\.", -1));
            }
            // The JDK never looks up what stands in brackets.
            return IPV6.matcher(text).matches() ? Optional.of(InetAddress.getAllByName("[" + text + "]")[0]) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> ipv4(String[] octets) throws UnknownHostException {
        byte[] bytes = new byte[octets.length];
        for (int i = 0; i < bytes.length; i++) {
            int octet = Integer.parseInt(octets[i]);
            if (octet > 255) {
                return Optional.empty();
            }
            bytes[i] = (byte) octet;
        }
        return Optional.of(InetAddress.getByAddress(bytes));
    }

    public boolean contains(InetAddress address) {
        return equals(around(address.getAddress(), hostBits));
    }

    /** Whether an address is in both. */
    public boolean overlaps(AddressRange other) {
        int bits = Math.max(hostBits, other.hostBits);
        return addressBytes == other.addressBytes
                && prefix.shiftRight(bits - hostBits).equals(other.prefix.shiftRight(bits - other.hostBits));
    }

    /** The range that has only this address. */
    public static AddressRange of(InetAddress address) {
        return around(address.getAddress(), 0);
    }

    /** The address so far behind the range's first. */
    public InetAddress addressAt(int offset) {
        BigInteger value = prefix.shiftLeft(hostBits).add(BigInteger.valueOf(offset));
        byte[] bytes = new byte[addressBytes];
        for (int i = 0; i < addressBytes; i++) {
            bytes[i] = value.shiftRight(Byte.SIZE * (addressBytes - 1 - i)).byteValue();
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    /** The form that {@link #parse} reads. A single address has no length. */
    public String text() {
        String full = addressAt(0).getHostAddress();
        // RFC 5952 shortens the first of the longest runs of zeros.
        return ZEROS.matcher(full).results().reduce((one, next) -> next.group(1).length() > one.group(1).length() ? next : one)
                .map(run -> full.substring(0, run.start()) + "::" + full.substring(run.end())).orElse(full)
                + (hostBits == 0 ? "" : "/" + (Byte.SIZE * addressBytes - hostBits));
    }

    private static AddressRange around(byte[] address, int hostBits) {
        return new AddressRange(address.length, new BigInteger(1, address).shiftRight(hostBits), hostBits);
    }
}
