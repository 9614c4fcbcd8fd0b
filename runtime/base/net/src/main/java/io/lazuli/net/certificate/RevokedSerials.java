package io.lazuli.net.certificate;

import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A list of revoked certificates as text: one serial number in hexadecimal on each line, and comments behind {@code #}. */
public final class RevokedSerials {

    /** Of one cloud. */
    public static final int MAX_SERIALS = 10_000;

    private static final Pattern SERIAL = Pattern.compile("(?i)(?:serial=|0x)?([0-9a-f]{1,40})");

    private RevokedSerials() {}

    /**
     * As {@link Certificates#serial} has it, from the forms in which tools print one.
     *
     * @throws IllegalArgumentException if it is no serial number
     */
    public static String normalized(String serial) {
        Matcher digits = SERIAL.matcher(serial.replaceAll("[:\\s]", ""));
        if (!digits.matches()) {
            throw new IllegalArgumentException("'" + serial + "' is no serial number in hexadecimal");
        }
        return new BigInteger(digits.group(1), 16).toString(16);
    }

    /** @throws IllegalArgumentException if a line is no serial number */
    public static Set<String> parse(String text) {
        return text.lines().map(line -> line.split("#", 2)[0]).filter(line -> !line.isBlank()).map(RevokedSerials::normalized)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** None if there is no such file. */
    public static Set<String> read(Path file) throws IOException {
        try {
            return Files.notExists(file) || Files.size(file) == 0 ? Set.of() : parse(TextEncoding.decode(Pem.read(file)));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    public static String text(Collection<String> serials) {
        return serials.stream().distinct().sorted().map(serial -> serial + "\n").collect(Collectors.joining());
    }
}
