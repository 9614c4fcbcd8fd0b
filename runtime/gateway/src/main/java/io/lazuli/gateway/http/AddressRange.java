package io.lazuli.gateway.http;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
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

    /** Reads an address or a range in CIDR notation. Names are not resolved. */
    public static Optional<AddressRange> parse(String text) {
        Matcher parts = CIDR.matcher(text.strip());
        byte[] address = parts.matches() ? NetUtil.createByteArrayFromIpAddressString(parts.group(1)) : null;
        if (address == null) {
            return Optional.empty();
        }
        int hostBits = parts.group(2) == null ? 0 : address.length * Byte.SIZE - Integer.parseInt(parts.group(2));
        return hostBits < 0 ? Optional.empty() : Optional.of(around(address, hostBits));
    }

    public boolean contains(InetAddress address) {
        return equals(around(address.getAddress(), hostBits));
    }

    private static AddressRange around(byte[] address, int hostBits) {
        return new AddressRange(address.length, new BigInteger(1, address).shiftRight(hostBits), hostBits);
    }
}
