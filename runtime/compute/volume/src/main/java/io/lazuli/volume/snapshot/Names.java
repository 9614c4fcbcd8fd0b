package io.lazuli.volume.snapshot;

import com.dynatrace.hash4j.hashing.Hashing;
import io.lazuli.volume.snapshot.linux.Descriptor;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Names are bytes. This has their rules, and their form as text. */
final class Names {

    static final byte[] NONE = {};
    static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("%").withUpperCase();

    private Names() {}

    static boolean isValid(byte[] name) {
        return name.length <= Limits.MAX_NAME_BYTES && isValidTarget(name) && !contains(name, '/') && !Descriptor.isDots(name);
    }

    static boolean isValidTarget(byte[] target) {
        return target.length > 0 && target.length <= Limits.MAX_TARGET_BYTES && !contains(target, '\0');
    }

    static String escape(byte[] name) {
        StringBuilder text = new StringBuilder();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.wrap(name);
        CharBuffer characters = CharBuffer.allocate(name.length + 1);
        while (bytes.hasRemaining()) {
            decoder.reset().decode(bytes, characters.clear(), true);
            characters.flip().codePoints().forEach(point -> {
                String character = Character.toString(point);
                boolean isPlain = point != '%' && !Character.isISOControl(point);
                text.append(isPlain ? character : ESCAPES.formatHex(character.getBytes(StandardCharsets.UTF_8)));
            });
            if (bytes.hasRemaining()) {
                text.append(ESCAPES.formatHex(new byte[] {bytes.get()}));
            }
        }
        return text.toString();
    }

    /** A percent sign without two hexadecimal digits stands for itself. */
    static byte[] unescape(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream name = new ByteArrayOutputStream();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%' && i + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[i + 1]) && HexFormat.isHexDigit(bytes[i + 2])) {
                name.write(HexFormat.fromHexDigit(bytes[i + 1]) << 4 | HexFormat.fromHexDigit(bytes[i + 2]));
                i += 2;
            } else {
                name.write(bytes[i]);
            }
        }
        return name.toByteArray();
    }

    /** Leaves out empty parts and single dots. The others need not be valid. */
    static List<byte[]> split(byte[] path) {
        return Stream.of(new String(path, StandardCharsets.ISO_8859_1).split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .map(part -> part.getBytes(StandardCharsets.ISO_8859_1)).toList();
    }

    static byte[] join(byte[] path, byte[] name) {
        return path.length == 0 ? name
                : ByteBuffer.allocate(path.length + 1 + name.length).put(path).put((byte) '/').put(name).array();
    }

    static long hash(long seed, byte[] name) {
        return Hashing.xxh3_64().hashLongLongToLong(seed, Hashing.xxh3_64().hashBytesToLong(name));
    }

    private static boolean contains(byte[] bytes, char character) {
        for (byte each : bytes) {
            if (each == character) {
                return true;
            }
        }
        return false;
    }
}
