package io.lazuli.host.site;

import io.lazuli.storage.client.ContentTypes;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of a site's files, and what follows from them. */
final class MediaTypes {

    static final String HTML = "text/html";
    static final String UNKNOWN = ContentTypes.UNKNOWN;

    private static final Pattern COMPRESSIBLE = Pattern.compile("text/.*|.*[/+](json|xml|yaml|wasm|ttf|otf|bmp|x-icon)");
    private static final Pattern DECLARED_CHARSET =
            Pattern.compile("(?i)(?:<meta\\s[^<>]*charset\\s*=\\s*[\"']?|\\A@charset \")([\\w-]+)");

    private MediaTypes() {}

    static String of(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.equalsIgnoreCase("apple-app-site-association") ? "application/json" : ContentTypes.of(name);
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
}
