package io.lazuli.samples.teamsite.base;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads text files, which do not tell their encoding. */
public final class PlainText {

    /** The guess for all that is not Unicode. */
    public static final Charset WESTERN = Charset.forName("windows-1252");

    private static final int HEAD_BYTES = 4_096;
    private static final int MAX_BYTES_PER_ZERO = 32;

    private PlainText() {}

    /** @param cut whether the file goes on after these bytes, perhaps within a character */
    public static String decode(byte[] bytes, boolean cut) {
        String text = new String(bytes, unicodeOf(bytes, cut).orElse(WESTERN));
        return text.substring(text.startsWith("\uFEFF") ? 1 : 0, text.length() - (cut && text.endsWith("\uFFFD") ? 1 : 0));
    }

    /** UTF-8 or UTF-16, if the bytes look like one of them. */
    public static Optional<Charset> unicodeOf(byte[] bytes, boolean cut) {
        String head = new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        if (head.startsWith("\u00FF\u00FE") || hasZeros(head, 1)) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        if (head.startsWith("\u00FE\u00FF") || hasZeros(head, 0)) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        return head.startsWith("\u00EF\u00BB\u00BF") || isUtf8(bytes, cut) ? Optional.of(StandardCharsets.UTF_8)
                : Optional.empty();
    }

    /** In UTF-16, Latin letters, digits and spaces have a zero byte, always on the same side. */
    private static boolean hasZeros(String head, int offset) {
        long zeros = zeros(head, offset);
        return zeros > head.length() / MAX_BYTES_PER_ZERO && zeros > 2 * zeros(head, 1 - offset);
    }

    private static long zeros(String head, int offset) {
        return IntStream.range(0, head.length() / 2)
                .filter(pair -> head.charAt(2 * pair + offset) == 0 && head.charAt(2 * pair + 1 - offset) != 0).count();
    }

    private static boolean isUtf8(byte[] file, boolean cut) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.wrap(file);
        CharBuffer scratch = CharBuffer.allocate(HEAD_BYTES);
        CoderResult result;
        do {
            result = decoder.decode(bytes, scratch.clear(), !cut);
        } while (result.isOverflow());
        return !result.isError();
    }
}
