package io.lazuli.storage.client;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The types of files by their extensions. The JDK's table differs between its versions, and lacks fonts and modules. */
public final class ContentTypes {

    public static final String UNKNOWN = "application/octet-stream";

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
            application/vnd.ms-powerpoint ppt
            application/vnd.oasis.opendocument.text odt
            application/vnd.oasis.opendocument.spreadsheet ods
            application/vnd.oasis.opendocument.presentation odp
            application/rtf rtf
            image/heic heic
            image/heif heif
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

    private ContentTypes() {}

    /** The path has slashes between its names. */
    public static String of(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return name.contains(".") ? BY_EXTENSION.getOrDefault(name.substring(name.lastIndexOf('.') + 1), UNKNOWN) : UNKNOWN;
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
