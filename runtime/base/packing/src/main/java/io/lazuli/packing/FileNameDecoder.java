package io.lazuli.packing;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Decodes the file names of file systems and archives as UTF-8, whatever the locale is. */
final class FileNameDecoder {

    /** What stands for bytes that are no UTF-8. */
    static final char UNREADABLE = 0xFFFD;

    private FileNameDecoder() {}

    static Optional<String> utf8(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException otherEncoding) {
            return Optional.empty();
        }
    }

    /** Under LANG=C only the URI of a path has its bytes beyond ASCII. */
    static String of(Path path) {
        String text = path.toString();
        if (text.chars().allMatch(c -> c < 0x80 && c != '?')) {
            return text;
        }
        String encoded = Path.of("/").resolve(path).toUri().getRawPath().replace("+", "%2B").replaceFirst("/$", "");
        return URLDecoder.decode(path.isAbsolute() ? encoded : encoded.substring(1), StandardCharsets.UTF_8);
    }

    static String join(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }
}
