package io.lazuli.host.log;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Hides known values in text. It finds them as they are, not in any encoding. Immutable. */
public final class Mask {

    public static final Mask NONE = new Mask(List.of());

    private static final String HIDDEN = "[hidden]";
    /** To hide shorter values would garble the text, and the gaps would tell them. */
    private static final int MIN_VALUE_CHARS = 4;
    /** The same for one line of a value, such as a brace in JSON. */
    private static final int MIN_LINE_CHARS = 8;
    /** Ends a text that was cut off. */
    private static final String CUT = "…";

    private final List<String> parts;

    private Mask(List<String> parts) {
        this.parts = parts;
    }

    /** A value is also found line by line, and with its white space folded as in the one line of an error. */
    public static Mask of(Collection<String> values) {
        return new Mask(values.stream().map(String::strip).filter(value -> value.length() >= MIN_VALUE_CHARS)
                .flatMap(value -> Stream.concat(Stream.of(value, value.replaceAll("\\s+", " ")),
                        value.lines().map(String::strip).filter(line -> line.length() >= MIN_LINE_CHARS)))
                .distinct().toList());
    }

    public Mask and(Mask other) {
        return new Mask(Stream.concat(parts.stream(), other.parts.stream()).distinct().toList());
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** The last index at which the beginning of a longer text can be cut without splitting a value. */
    int safeEnd(String text) {
        BitSet hidden = find(text);
        parts.forEach(part -> hidden.set(text.length() - beginningBefore(text.length(), text, part, 1), text.length()));
        return hidden.previousClearBit(text.length() - 1) + 1;
    }

    private BitSet find(String text) {
        BitSet hidden = new BitSet(0);
        for (String part : parts) {
            for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
                hidden.set(at, at + part.length());
            }
        }
        return hidden;
    }

    public String apply(String text) {
        BitSet hidden = find(text);
        if (text.endsWith(CUT)) {
            int end = text.length() - CUT.length();
            parts.forEach(part -> hidden.set(end - beginningBefore(end, text, part, MIN_VALUE_CHARS), end));
        }
        if (hidden.isEmpty()) {
            return text;
        }
        StringBuilder masked = new StringBuilder();
        int next = 0;
        for (int from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(next)) {
            masked.append(text, next, from).append(HIDDEN);
            next = hidden.nextClearBit(from);
        }
        return masked.append(text, next, text.length()).toString();
    }

    /** The length of the longest beginning of the part that the text has right before the index; 0 if it is too short. */
    private static int beginningBefore(int end, String text, String part, int minChars) {
        for (int length = Math.min(part.length(), end); length >= minChars; length--) {
            if (text.regionMatches(end - length, part, 0, length)) {
                return length;
            }
        }
        return 0;
    }
}
