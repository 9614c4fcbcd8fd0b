package io.lazuli.packing;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Paths as texts with one character for each byte, as a tar has them. Only its URI gives a path's bytes in every locale. */
final class RawNames {

    static final Charset CHARSET = StandardCharsets.ISO_8859_1;

    private RawNames() {}

    static String of(Path path) {
        String encoded = Path.of("/").resolve(path).toUri().getRawPath().replace("+", "%2B").replaceFirst("(?<=.)/$", "");
        return URLDecoder.decode(path.isAbsolute() ? encoded : encoded.substring(1), CHARSET);
    }

    static String ofText(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), CHARSET);
    }

    /** The library gives the bytes of a name that fits its header, and has decoded a longer one of a pax archive as UTF-8. */
    static Path fromTar(String name) throws IOException {
        if (name.indexOf(FileNameDecoder.UNREADABLE) >= 0) {
            throw new IOException("the long name '" + name + "' is not UTF-8, so only the program tar can unpack it");
        }
        boolean raw = CHARSET.newEncoder().canEncode(name)
                && (ofText(name).length() <= TarConstants.NAMELEN || FileNameDecoder.utf8(name.getBytes(CHARSET)).isPresent());
        return toPath(raw ? name : ofText(name));
    }

    static Path toPath(String name) {
        String encoded = Stream.of(name.split("/")).filter(part -> !part.isEmpty())
                .map(part -> URLEncoder.encode(part, CHARSET).replace("+", "%20")).collect(Collectors.joining("/"));
        Path absolute = Path.of(URI.create("file:///" + encoded));
        return name.startsWith("/") || name.isEmpty() ? absolute : absolute.subpath(0, absolute.getNameCount());
    }
}
