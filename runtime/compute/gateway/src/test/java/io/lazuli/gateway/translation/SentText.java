package io.lazuli.gateway.translation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Turns the HTTP/1 messages that a test writes into frames. It repairs nothing, so invalid fields reach the gateway. */
final class SentText {

    private enum State { HEAD, BODY, CHUNK_SIZE, CHUNK, TRAILERS, UNTIL_CLOSE }

    private final Http2Translator frames;
    private final String scheme;
    private final List<String> lines = new ArrayList<>();
    private final StringBuilder line = new StringBuilder();
    private State state = State.HEAD;
    private long missingBytes;

    SentText(Http2Translator frames, String scheme) {
        this.frames = frames;
        this.scheme = scheme;
    }

    void write(ByteBuffer text) throws IOException {
        while (text.hasRemaining()) {
            switch (state) {
                case BODY, CHUNK, UNTIL_CLOSE -> writeBody(text);
                case HEAD, CHUNK_SIZE, TRAILERS -> append((char) Byte.toUnsignedInt(text.get()));
            }
        }
    }

    /** Ends an answer that has neither a length nor chunks. */
    void close() throws IOException {
        if (state == State.UNTIL_CLOSE) {
            state = State.HEAD;
            frames.sendData(ByteBuffer.allocate(0), true);
        }
    }

    private void writeBody(ByteBuffer text) throws IOException {
        int bytes = (int) Math.min(text.remaining(), missingBytes);
        missingBytes -= bytes;
        frames.sendData(text.slice(text.position(), bytes), state == State.BODY && missingBytes == 0);
        text.position(text.position() + bytes);
        if (missingBytes == 0) {
            state = state == State.CHUNK ? State.CHUNK_SIZE : State.HEAD;
        }
    }

    private void append(char next) throws IOException {
        if (next != '\n') {
            line.append(next);
            return;
        }
        String whole = line.toString().strip();
        line.setLength(0);
        if (whole.isEmpty()) {
            endSection();
        } else if (state == State.CHUNK_SIZE) {
            missingBytes = Long.parseLong(whole, 16);
            state = missingBytes == 0 ? State.TRAILERS : State.CHUNK;
        } else {
            lines.add(whole);
        }
    }

    private void endSection() throws IOException {
        if (state == State.TRAILERS) {
            state = State.HEAD;
            if (lines.isEmpty()) {
                frames.sendData(ByteBuffer.allocate(0), true);
            } else {
                frames.sendHeaders(takeFields(), true);
            }
        } else if (!lines.isEmpty()) {
            writeHead(lines.removeFirst().split(" ", 3));
        }
    }

    private void writeHead(String[] startLine) throws IOException {
        boolean chunked = lines.remove("Transfer-Encoding: chunked");
        Http2Headers fields = takeFields();
        assertFalse(fields.contains("upgrade"), "an upgrade needs HTTP/1");
        if (String.valueOf(fields.getAndRemove("connection")).contains("close")) {
            frames.goAway();
        }
        missingBytes = fields.getLong("content-length", 0);
        if (chunked || missingBytes > 0) {
            state = chunked ? State.CHUNK_SIZE : State.BODY;
        }
        if (startLine[0].startsWith("HTTP/")) {
            writeAnswerHead(startLine[1], fields);
        } else {
            assertEquals("HTTP/1.1", startLine[2], "other versions have no form in HTTP/2");
            frames.openStream(startLine[0].equals("HEAD"));
            fields.method(startLine[0]);
            frames.sendHeaders(startLine[0].equals("CONNECT") ? fields.authority(startLine[1])
                    : fields.scheme(scheme).path(startLine[1]), state == State.HEAD);
        }
    }

    private void writeAnswerHead(String status, Http2Headers fields) throws IOException {
        boolean interim = status.startsWith("1");
        if (interim || status.equals("204") || status.equals("304") || frames.answersHead()) {
            state = State.HEAD;
        } else if (state == State.HEAD && !fields.contains("content-length")) {
            state = State.UNTIL_CLOSE;
            missingBytes = Long.MAX_VALUE;
        }
        frames.sendHeaders(fields.status(status), state == State.HEAD && !interim);
    }

    /** Each cookie gets a field of its own, as in a browser. */
    private Http2Headers takeFields() {
        Http2Headers fields = new DefaultHttp2Headers(false);
        for (String each : lines) {
            String[] parts = each.split(": ?", 2);
            String name = parts[0].toLowerCase(Locale.ROOT);
            if (name.equals("cookie")) {
                fields.add(name, List.of(parts[1].split("; (?! )")));
            } else {
                fields.add(name.equals("host") && fields.authority() == null ? ":authority" : name, parts[1]);
            }
        }
        lines.clear();
        return fields;
    }
}
