package io.lazuli.samples.teamsite.web;

import io.lazuli.samples.teamsite.base.Typed;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;

/** Sends what users have made as a file, which a browser saves and never runs. */
public final class Downloads {

    private Downloads() {}

    public static void begin(HttpServletResponse response, String fileName, String contentType) {
        response.setContentType(contentType);
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, ContentDisposition.attachment()
                .filename(Typed.oneLine(fileName).replaceAll("[/\\\\]", "-"), StandardCharsets.UTF_8).build().toString());
        response.setHeader("Content-Security-Policy", "sandbox; default-src 'none'");
    }
}
