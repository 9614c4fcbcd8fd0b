package io.lazuli.host.site;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of files by their extensions. The JDK's table differs between its versions, and lacks fonts and modules. */
final class MediaTypes {

    static final String HTML = "text/html";
    static final String UNKNOWN = "application/octet-stream";

    private static final Map<String, String> BY_EXTENSION = table("""
            text/html html htm
            text/css css
            text/javascript js mjs cjs
            text/plain txt text log asc
            text/markdown md
            text/csv csv
            text/calendar ics
            text/vcard vcf
            text/vtt vtt
            application/json json map
            application/ld+json jsonld
            application/geo+json geojson
            application/manifest+json webmanifest
            application/yaml yaml yml
            application/xml xml xsd xsl xslt wsdl
            application/xhtml+xml xhtml
            application/atom+xml atom
            application/rss+xml rss
            application/wasm wasm
            application/pdf pdf
            application/zip zip
            application/gzip gz tgz
            application/x-tar tar
            application/java-archive jar
            application/epub+zip epub
            application/vnd.android.package-archive apk
            application/vnd.apple.mpegurl m3u8
            application/dash+xml mpd
            application/vnd.ms-fontobject eot
            application/msword doc
            application/vnd.ms-excel xls
            application/vnd.openxmlformats-officedocument.wordprocessingml.document docx
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet xlsx
            application/vnd.openxmlformats-officedocument.presentationml.presentation pptx
            image/png png
            image/apng apng
            image/jpeg jpg jpeg
            image/gif gif
            image/webp webp
            image/avif avif
            image/jxl jxl
            image/bmp bmp
            image/tiff tif tiff
            image/svg+xml svg
            image/x-icon ico
            font/woff woff
            font/woff2 woff2
            font/ttf ttf
            font/otf otf
            audio/mpeg mp3
            audio/mp4 m4a
            audio/aac aac
            audio/ogg ogg oga opus
            audio/flac flac
            audio/wav wav
            video/mp4 mp4 m4v
            video/webm webm
            video/ogg ogv
            video/quicktime mov
            video/mp2t ts
            model/gltf+json gltf
            model/gltf-binary glb
            """);
    private static final Pattern COMPRESSIBLE = Pattern.compile("text/.*|.*[/+](json|xml|yaml|wasm|ttf|otf|bmp|x-icon)");
    private static final Pattern DECLARED_CHARSET =
            Pattern.compile("(?i)(?:<meta\\s[^<>]*charset\\s*=\\s*[\"']?|\\A@charset \")([\\w-]+)");

    private MediaTypes() {}

    static String of(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        if (name.equals("apple-app-site-association")) {
            return BY_EXTENSION.get("json");
        }
        return name.contains(".") ? BY_EXTENSION.getOrDefault(name.substring(name.lastIndexOf('.') + 1), UNKNOWN) : UNKNOWN;
    }

    static boolean isCompressible(String type) {
        return COMPRESSIBLE.matcher(type).matches();
    }

    /** A charset in the header would overrule the one that an older page declares, so such a page gets none. */
    static String withCharset(String textType, byte[] start) {
        Matcher declared = DECLARED_CHARSET.matcher(new String(start, StandardCharsets.ISO_8859_1));
        boolean other = (textType.equals(HTML) || textType.equals("text/css")) && declared.find()
                && !declared.group(1).replace("-", "").equalsIgnoreCase("utf8");
        boolean malformed = StandardCharsets.UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(start), CharBuffer.allocate(start.length), false).isError();
        return other || malformed ? textType : textType + "; charset=utf-8";
    }

    private static Map<String, String> table(String lines) {
        Map<String, String> types = new HashMap<>();
        lines.lines().map(line -> line.split(" ", -1)).forEach(words -> {
            for (int i = 1; i < words.length; i++) {
                types.put(words[i], words[0]);
            }
        });
        return Map.copyOf(types);
    }
}
