package io.lazuli.gateway.signin;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Percent-encoding and HTML. In addresses each character stands for one byte, as in the request line. */
final class Escapes {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int ESCAPE_CHARS = 3;

    private Escapes() {}

    /** A percent sign that begins no escape stays. */
    static String decode(String text) {
        StringBuilder bytes = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            boolean escape = text.charAt(at) == '%' && at + ESCAPE_CHARS <= text.length()
                    && HexFormat.isHexDigit(text.charAt(at + 1)) && HexFormat.isHexDigit(text.charAt(at + 2));
            bytes.append(escape ? (char) HexFormat.fromHexDigits(text, at + 1, at + ESCAPE_CHARS) : text.charAt(at));
            at += escape ? ESCAPE_CHARS : 1;
        }
        return bytes.toString();
    }

    /** @param query with its question mark, or empty */
    static Optional<String> parameter(String query, String name) {
        return Stream.of(query.substring(Math.min(1, query.length())).split("&", -1)).filter(pair -> pair.startsWith(name + "="))
                .map(pair -> decode(pair.substring(name.length() + 1))).filter(value -> !value.isEmpty()).findFirst();
    }

    static String asParameter(String bytes) {
        return encode(bytes, c -> Character.isLetterOrDigit(c) || "/-._~".indexOf(c) >= 0);
    }

    /** Escapes that it has stay. */
    static String asAddress(String bytes) {
        return encode(bytes, c -> " \"<>\\^`{|}".indexOf(c) < 0);
    }

    /** Any text, as UTF-8. */
    static String asHeader(String text) {
        return encode(new String(text.strip().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1), c -> c != '%');
    }

    private static String encode(String bytes, IntPredicate stays) {
        StringBuilder text = new StringBuilder();
        bytes.chars().forEach(c -> text.append(
                c >= ' ' && c <= '~' && stays.test(c) ? Character.toString(c) : "%" + HEX.toHexDigits((byte) c)));
        return text.toString();
    }

    static String asHtml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
