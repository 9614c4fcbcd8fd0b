package io.lazuli.kernel.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Recognizes how editors and shells save text: UTF-8, UTF-16 and UTF-32, with or without a byte order mark. */
public final class TextEncoding {

    private static final int HEAD_BYTES = 4;
    private static final char MARK = 0xFEFF;

    private TextEncoding() {}

    /** UTF-16 or UTF-32, if the text begins with their mark or with ASCII characters in their form. */
    public static Optional<Charset> wide(byte[] bytes) {
        StringBuilder head = new StringBuilder();
        for (int i = 0; i < Math.min(HEAD_BYTES, bytes.length); i++) {
            head.append(switch (Byte.toUnsignedInt(bytes[i])) {
                case 0 -> '0';
                case 0xFE -> 'E';
                case 0xFF -> 'F';
                default -> 'x';
            });
        }
        return switch (head.toString()) {
            case "FE00", "x000" -> Optional.of(Charset.forName("UTF-32LE"));
            case "00EF", "000x" -> Optional.of(Charset.forName("UTF-32BE"));
            case String other when other.startsWith("FE") || other.equals("x0x0") -> Optional.of(StandardCharsets.UTF_16LE);
            case String other when other.startsWith("EF") || other.equals("0x0x") -> Optional.of(StandardCharsets.UTF_16BE);
            default -> Optional.empty();
        };
    }

    public static Optional<Charset> wide(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return wide(in.readNBytes(HEAD_BYTES));
        }
    }

    /** UTF-8 unless the text is {@link #wide}. */
    public static Charset of(byte[] bytes) {
        return wide(bytes).orElse(StandardCharsets.UTF_8);
    }

    /** The text without its byte order mark. Invalid bytes become U+FFFD. */
    public static String decode(byte[] bytes) {
        String text = new String(bytes, of(bytes));
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }
}
