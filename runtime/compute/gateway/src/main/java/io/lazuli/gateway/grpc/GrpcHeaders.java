package io.lazuli.gateway.grpc;

import io.lazuli.gateway.http.Page;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Reads and writes the fields that gRPC adds to HTTP/2. */
public final class GrpcHeaders {

    static final AsciiString STATUS = AsciiString.cached("grpc-status");
    static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");

    private static final String MESSAGE = "grpc-message";
    private static final String TYPE = "application/grpc";
    /** Clients refuse trailers above 8 KiB, and a character takes up to nine bytes. */
    private static final int MAX_MESSAGE_CHARS = 800;
    private static final Pattern TIMEOUT_FORM = Pattern.compile("[0-9]{1,8}[numSMH]");
    private static final long MAX_TIMEOUT_NUMBER = 99_999_999;
    private static final String UNIT_LETTERS = "numSMH";
    private static final List<TimeUnit> UNITS = List.of(TimeUnit.NANOSECONDS, TimeUnit.MICROSECONDS, TimeUnit.MILLISECONDS,
            TimeUnit.SECONDS, TimeUnit.MINUTES, TimeUnit.HOURS);

    private GrpcHeaders() {}

    /** Whether a content type, which may be null, is that of gRPC. gRPC-Web is ordinary HTTP. */
    public static boolean isGrpc(CharSequence contentType) {
        return AsciiString.regionMatchesAscii(contentType, true, 0, TYPE, 0, TYPE.length())
                && (contentType.length() == TYPE.length() || "+;".indexOf(contentType.charAt(TYPE.length())) >= 0);
    }

    /** Returns the head that takes the place of a page. It must end its stream. */
    public static HttpResponse refusal(Page page) {
        return trailersOnly(GrpcStatus.ofRefusal(page.status()), page.text());
    }

    public static HttpResponse trailersOnly(GrpcStatus status, String message) {
        return new DefaultHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, trailers(status, message).add(HttpHeaderNames.CONTENT_TYPE, TYPE));
    }

    public static HttpHeaders trailers(GrpcStatus status, String message) {
        String line = message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)).strip()
                .replaceFirst("^[0-9]{3} .*\n\n", "").replaceAll("\\s+", " ");
        StringBuilder encoded = new StringBuilder();
        for (byte each : line.getBytes(StandardCharsets.UTF_8)) {
            if (each >= ' ' && each <= '~' && each != '%') {
                encoded.append((char) each);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return new DefaultHttpHeaders().addInt(STATUS, status.number()).add(MESSAGE, encoded.toString());
    }

    /** Returns {@link Long#MAX_VALUE} for a timeout that is null or malformed. The instance judges the latter. */
    static long timeoutNanos(String text) {
        if (text == null || !TIMEOUT_FORM.matcher(text).matches()) {
            return Long.MAX_VALUE;
        }
        int last = text.length() - 1;
        return UNITS.get(UNIT_LETTERS.indexOf(text.charAt(last))).toNanos(Long.parseLong(text.substring(0, last)));
    }

    /** Takes the finest unit that fits, and rounds up. */
    static String timeoutText(long nanos) {
        for (int unit = 0; ; unit++) {
            long number = Math.ceilDiv(Math.max(1, nanos), UNITS.get(unit).toNanos(1));
            if (number <= MAX_TIMEOUT_NUMBER) {
                return Long.toString(number) + UNIT_LETTERS.charAt(unit);
            }
        }
    }
}
