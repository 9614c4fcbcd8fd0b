package io.lazuli.host.site;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of a file that a {@code Range} header asks for. @param bytes 0 if the file has none of it */
record ByteRange(long first, long bytes) {

    private static final Pattern SINGLE = Pattern.compile("(?i)bytes=\\s*(\\d{0,40})-(\\d{0,40})\\s*");

    /** Empty if the header is to be ignored: it is not valid, or has several ranges. */
    static Optional<ByteRange> of(String header, long fileBytes) {
        Matcher range = SINGLE.matcher(header);
        if (!range.matches() || (range.group(1) + range.group(2)).isEmpty() || fileBytes == 0) {
            return Optional.empty();
        }
        if (range.group(1).isEmpty()) {
            long bytes = atMost(range.group(2), fileBytes);
            return Optional.of(new ByteRange(fileBytes - bytes, bytes));
        }
        long first = atMost(range.group(1), fileBytes);
        long end = range.group(2).isEmpty() ? fileBytes : atMost(range.group(2), fileBytes - 1) + 1;
        return end <= first && first < fileBytes ? Optional.empty() : Optional.of(new ByteRange(first, Math.max(0, end - first)));
    }

    private static long atMost(String digits, long max) {
        return new BigInteger(digits).min(BigInteger.valueOf(max)).longValue();
    }
}
