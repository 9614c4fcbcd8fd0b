package io.lazuli.net.client;

import io.lazuli.net.client.DirectHttpClient.Response;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads the responses of one connection, as RFC 9112 frames them. It refuses one whose end is in doubt. */
final class HttpResponseReader {

    /** Also the longest line. */
    static final int BUFFER_BYTES = 32 << 10;
    /** The JDK passes bytes through a native buffer of the call's size, which each thread keeps. */
    static final int MAX_IO_BYTES = 256 << 10;

    /** Of all fields of a response, with those of interim responses and trailers. */
    private static final int MAX_FIELD_BYTES = 384 << 10;
    private static final int DECIMAL = 10;
    private static final int HEXADECIMAL = 16;
    /** No second value of these may be overlooked. */
    private static final Set<String> FRAMING = Set.of("content-length", "transfer-encoding", "connection");

    private final InputStream in;
    private final Runnable onBodyBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int begin;
    private int end;
    private int fieldBytes;
    private boolean keptAlive;

    HttpResponseReader(InputStream in, Runnable onBodyBytes) {
        this.in = in;
        this.onBodyBytes = onBodyBytes;
    }

    /** Skips interim responses. The method is that of the request. */
    Response read(String method, int maxBodyBytes) throws IOException {
        fieldBytes = 0;
        while (true) {
            String[] words = fieldLine().split(" ");
            if (words.length < 2 || !words[0].startsWith("HTTP/1.") || words[1].length() != "200".length()) {
                throw malformed("status line");
            }
            int status = (int) number(words[1], DECIMAL);
            Map<String, String> headers = fields();
            if (status >= HttpURLConnection.HTTP_OK) {
                keptAlive = words[0].equals("HTTP/1.1")
                        && !headers.getOrDefault("connection", "").toLowerCase(Locale.ROOT).contains("close");
                boolean empty = method.equals("HEAD") || status == HttpURLConnection.HTTP_NO_CONTENT
                        || status == HttpURLConnection.HTTP_NOT_MODIFIED;
                return new Response(status, headers, empty ? new byte[0] : body(headers, maxBodyBytes));
            }
        }
    }

    /** Whether the last response lets another follow, and nothing has come behind it. */
    boolean isKeptAlive() throws IOException {
        return keptAlive && begin == end && in.available() == 0;
    }

    private Map<String, String> fields() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = fieldLine(); !line.isEmpty(); line = fieldLine()) {
            int colon = line.indexOf(':');
            if (colon < 1 || line.charAt(0) <= ' ' || line.charAt(colon - 1) <= ' ') {
                throw malformed("header");
            }
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            String value = line.substring(colon + 1).trim();
            if (fields.putIfAbsent(name, value) instanceof String first && FRAMING.contains(name) && !first.equals(value)) {
                fields.put(name, first + "," + value);
            }
        }
        return fields;
    }

    private byte[] body(Map<String, String> headers, int maxBytes) throws IOException {
        String length = headers.get("content-length");
        if (headers.get("transfer-encoding") instanceof String coding) {
            if (!coding.equalsIgnoreCase("chunked") || length != null) {
                throw malformed("transfer coding");
            }
            return chunks(maxBytes);
        }
        return length == null ? untilClosed(maxBytes) : bytes(admit(number(length, DECIMAL), 0, maxBytes));
    }

    private byte[] chunks(int maxBytes) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (long size = chunkSize(); size > 0; size = chunkSize()) {
            body.writeBytes(bytes(admit(size, body.size(), maxBytes)));
            if (!line().isEmpty()) {
                throw malformed("chunk");
            }
        }
        fields();
        return body.toByteArray();
    }

    private long chunkSize() throws IOException {
        return number(line().split(";", 2)[0].trim(), HEXADECIMAL);
    }

    private byte[] untilClosed(int maxBytes) throws IOException {
        keptAlive = false;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        do {
            body.writeBytes(bytes(admit(end - begin, body.size(), maxBytes)));
        } while (fill());
        return body.toByteArray();
    }

    private byte[] bytes(int count) throws IOException {
        byte[] bytes = new byte[count];
        int read = Math.min(count, end - begin);
        System.arraycopy(buffer, begin, bytes, 0, read);
        begin += read;
        for (int done = read; read >= 0; done += read) {
            if (read > 0) {
                onBodyBytes.run();
            }
            if (done == count) {
                return bytes;
            }
            read = in.read(bytes, done, Math.min(MAX_IO_BYTES, count - done));
        }
        throw cutOff();
    }

    private String fieldLine() throws IOException {
        String line = line();
        fieldBytes += line.length();
        if (fieldBytes > MAX_FIELD_BYTES) {
            throw new ProtocolException("the headers of the answer have more than " + MAX_FIELD_BYTES + " bytes");
        }
        return line;
    }

    private String line() throws IOException {
        for (int length = 0; length < BUFFER_BYTES; length++) {
            if (begin + length == end && !fill()) {
                throw cutOff();
            }
            if (buffer[begin + length] == '\n') {
                int textBytes = length > 0 && buffer[begin + length - 1] == '\r' ? length - 1 : length;
                String line = new String(buffer, begin, textBytes, StandardCharsets.ISO_8859_1);
                begin += length + 1;
                return line;
            }
        }
        throw new ProtocolException("a line of the answer has more than " + BUFFER_BYTES + " bytes");
    }

    /** Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        System.arraycopy(buffer, begin, buffer, 0, end - begin);
        end -= begin;
        begin = 0;
        int read = in.read(buffer, end, BUFFER_BYTES - end);
        end += Math.max(read, 0);
        return read > 0;
    }

    private static int admit(long moreBytes, int readBytes, int maxBytes) throws IOException {
        if (moreBytes > maxBytes - readBytes) {
            throw new IOException("the answer has more than " + maxBytes + " bytes");
        }
        return (int) moreBytes;
    }

    private static long number(String digits, int radix) throws IOException {
        if (digits.startsWith("-") || digits.startsWith("+")) {
            throw malformed("number");
        }
        try {
            return Long.parseLong(digits, radix);
        } catch (NumberFormatException e) {
            throw malformed("number");
        }
    }

    private static IOException malformed(String part) {
        return new ProtocolException("the answer is no HTTP/1.1: it has a malformed " + part);
    }

    private static IOException cutOff() {
        return new EOFException("the connection was closed before the end of the answer");
    }
}
