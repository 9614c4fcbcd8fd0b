package io.lazuli.samples.teamsite.documents;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads text files, which do not tell their encoding. */
public final class PlainText {

    private static final Charset WESTERN = Charset.forName("windows-1252");

    private PlainText() {}

    /** @param cut whether the file goes on after these bytes, perhaps within a character */
    public static String decode(byte[] bytes, boolean cut) {
        CharBuffer text = CharBuffer.allocate(bytes.length);
        Optional<Charset> wide = wideEncoding(bytes);
        String decoded = wide.isPresent() ? new String(bytes, wide.get())
                : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, !cut).isError()
                ? new String(bytes, WESTERN)
                : text.flip().toString();
        return decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
    }

    /** UTF-16 begins with a mark, or has a zero in every other byte of its Latin letters. */
    private static Optional<Charset> wideEncoding(byte[] bytes) {
        if (bytes.length < 2) {
            return Optional.empty();
        }
        int mark = (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        return mark == 0xFFFE || (bytes[0] != 0 && bytes[1] == 0) ? Optional.of(StandardCharsets.UTF_16LE)
                : mark == 0xFEFF || (bytes[0] == 0 && bytes[1] != 0) ? Optional.of(StandardCharsets.UTF_16BE) : Optional.empty();
    }
}
