package io.lazuli.samples.teamsite.documents;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of a file that a request asks for. */
record ByteRange(long start, long length) {

    private static final Pattern ONE_RANGE = Pattern.compile("bytes=(?:(\\d{1,18})-(\\d{1,18})?|-(\\d{1,18}))");

    /** Empty for the whole file, which also answers several ranges and nonsense. A range past the end has the length 0. */
    static Optional<ByteRange> of(String header, long size) {
        Matcher range = ONE_RANGE.matcher(header);
        if (!range.matches()) {
            return Optional.empty();
        }
        if (range.group(3) != null) {
            long length = Math.min(Long.parseLong(range.group(3)), size);
            return Optional.of(new ByteRange(size - length, length));
        }
        long start = Long.parseLong(range.group(1));
        long last = range.group(2) == null ? Long.MAX_VALUE : Long.parseLong(range.group(2));
        return last < start ? Optional.empty()
                : Optional.of(new ByteRange(start, Math.max(0, Math.min(last, size - 1) - start + 1)));
    }
}
