package io.lazuli.samples.teamsite.rules;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A range of addresses, such as {@code 10.0.0.0/8}. */
record Network(InetAddress base, int prefixLength) {

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern FORM =
            Pattern.compile("((?:" + OCTET + "\\.){3}" + OCTET + "|[\\p{XDigit}.]*:[\\p{XDigit}:.]+)(?:/(\\d{1,3}))?");

    /** Empty unless the text is an address or a range. It never asks the DNS. */
    static Optional<Network> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        try {
            InetAddress base = InetAddress.getByName(form.group(1).contains(":") ? "[" + form.group(1) + "]" : form.group(1));
            int bits = base.getAddress().length * Byte.SIZE;
            int length = form.group(2) == null ? bits : Integer.parseInt(form.group(2));
            return length <= bits ? Optional.of(new Network(base, length)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    boolean contains(byte[] address) {
        int rest = address.length * Byte.SIZE - prefixLength;
        return address.length == base.getAddress().length
                && new BigInteger(1, address).shiftRight(rest).equals(new BigInteger(1, base.getAddress()).shiftRight(rest));
    }
}
