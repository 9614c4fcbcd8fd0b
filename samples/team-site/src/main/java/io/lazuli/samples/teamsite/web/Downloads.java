package io.lazuli.samples.teamsite.web;

import io.lazuli.samples.teamsite.base.Typed;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;

/** Sends what users have made as a file, which a browser saves and never runs. */
public final class Downloads {

    /** Each character may take 12 bytes of the header, and the server sends no answer with a very long one. */
    private static final int MAX_NAME_LENGTH = 200;
    private static final int KEPT_END_LENGTH = 20;

    private Downloads() {}

    public static void begin(HttpServletResponse response, String fileName, String contentType) {
        response.setContentType(contentType);
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, named(ContentDisposition.attachment(), fileName));
        response.setHeader("Content-Security-Policy", "sandbox; default-src 'none'");
    }

    /** A value of {@code Content-Disposition}. A long name loses its middle, and keeps its extension. */
    public static String named(ContentDisposition.Builder disposition, String fileName) {
        String name = Typed.oneLine(fileName).replaceAll("[/\\\\]", "-");
        if (name.codePointCount(0, name.length()) > MAX_NAME_LENGTH) {
            name = Typed.shortened(name, MAX_NAME_LENGTH - KEPT_END_LENGTH)
                    + name.substring(name.offsetByCodePoints(name.length(), -KEPT_END_LENGTH));
        }
        return disposition.filename(name, StandardCharsets.UTF_8).build().toString();
    }
}
