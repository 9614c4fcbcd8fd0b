package io.lazuli.gateway.translation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.codec.http2.Http2Headers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;

/** Spells the frames of one stream as an HTTP/1 message. That message is whole only after END_STREAM. */
final class ReceivedText {

    /** @param windowBytes what the sender may send again when this has been read */
    record Part(byte[] bytes, int windowBytes) {}

    private static final Set<String> BODILESS_STATUSES = Set.of("204", "304");

    private final Deque<Part> parts = new ArrayDeque<>();
    private final boolean answersHead;
    private boolean hasHead;
    private boolean chunked;
    private boolean ended;
    private long missingBytes;

    ReceivedText(boolean answersHead) {
        this.answersHead = answersHead;
    }

    void headers(Http2Headers fields, boolean last) {
        String status = String.valueOf(fields.status());
        if (hasHead) {
            assertTrue(last, "trailers end the stream");
            end(lines(fields));
        } else if (status.startsWith("1")) {
            add(startLine(fields) + lines(fields) + "\r\n");
        } else {
            boolean bodiless = answersHead || BODILESS_STATUSES.contains(status);
            hasHead = true;
            chunked = !last && !bodiless && !fields.contains("content-length");
            missingBytes = bodiless ? 0 : fields.getLong("content-length", 0);
            add(startLine(fields) + lines(fields) + (chunked ? "transfer-encoding: chunked\r\n\r\n" : "\r\n"));
            data(new byte[0], last);
        }
    }

    void data(byte[] bytes, boolean last) {
        assertTrue(hasHead && !ended, "DATA outside a message");
        if (bytes.length > 0) {
            addIfChunked(Integer.toHexString(bytes.length) + "\r\n");
            parts.add(new Part(bytes, bytes.length));
            addIfChunked("\r\n");
            missingBytes -= bytes.length;
            assertTrue(chunked || missingBytes >= 0, "the body is longer than announced");
        }
        if (last) {
            end("");
        }
    }

    private void end(String trailers) {
        assertFalse(missingBytes > 0, "the body is shorter than announced");
        addIfChunked("0\r\n" + trailers + "\r\n");
        ended = true;
    }

    boolean hasPart() {
        boolean looksWhole = hasHead && !chunked && missingBytes == 0;
        return parts.size() > (looksWhole && !ended ? 1 : 0);
    }

    Optional<Part> poll() {
        return hasPart() ? Optional.of(parts.remove()) : Optional.empty();
    }

    boolean isConsumed() {
        return ended && parts.isEmpty();
    }

    private void addIfChunked(String text) {
        if (chunked) {
            add(text);
        }
    }

    private void add(String text) {
        parts.add(new Part(text.getBytes(ISO_8859_1), 0));
    }

    private static String startLine(Http2Headers fields) {
        return fields.status() != null ? "HTTP/1.1 " + fields.status() + "\r\n"
                : fields.method() + " " + fields.path() + " HTTP/1.1\r\nhost: " + fields.authority() + "\r\n";
    }

    private static String lines(Http2Headers fields) {
        StringBuilder lines = new StringBuilder();
        fields.forEach(field -> {
            if (field.getKey().charAt(0) != ':') {
                lines.append(field.getKey()).append(": ").append(field.getValue()).append("\r\n");
            }
        });
        return lines.toString();
    }
}
