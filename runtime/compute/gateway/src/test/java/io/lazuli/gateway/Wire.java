package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One end of a connection, on which a test plays a client or an instance byte by byte. */
class Wire implements AutoCloseable {

    static final int PATIENCE_MILLIS = 60_000;

    record Head(String line, Map<String, String> headers) {

        int status() {
            return Integer.parseInt(line.split(" ")[1]);
        }

        /** Several values are joined by a bar. */
        String get(String name) {
            return headers.get(name);
        }
    }

    private final Socket socket;
    private final InputStream in;

    Wire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    InputStream input() {
        return in;
    }

    /** Each line feed is sent as CRLF. */
    Wire send(String text) throws IOException {
        return send(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    Wire send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** The head of a request to the role that the tests deploy. */
    Wire request(String methodAndPath, String... headers) throws IOException {
        return send(methodAndPath + " HTTP/1.1\nHost: shop.localhost\n"
                + Stream.of(headers).map(header -> header + "\n").collect(Collectors.joining()) + "\n");
    }

    Wire ok(String body) throws IOException {
        return send("HTTP/1.1 200 OK\nContent-Length: " + body.length() + "\n\n" + body);
    }

    Head head() throws IOException {
        Head head = new Head(line(), new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] parts = line.split(":", 2);
            head.headers().merge(parts[0], parts[1].strip(), (one, other) -> one + "|" + other);
        }
        return head;
    }

    /** Reads a whole answer and returns its body. */
    String expect(int status) throws IOException {
        Head head = head();
        assertEquals(status, head.status());
        return body(head);
    }

    String body(Head head) throws IOException {
        if (head.get("Transfer-Encoding") == null) {
            return read(Integer.parseInt(head.headers().getOrDefault("Content-Length", "0")));
        }
        StringBuilder body = new StringBuilder();
        for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
            body.append(chunk);
        }
        return body.toString();
    }

    String chunk() throws IOException {
        String chunk = read(Integer.parseInt(line(), 16));
        assertEquals("", line());
        return chunk;
    }

    String read(int bytes) throws IOException {
        byte[] read = input().readNBytes(bytes);
        if (read.length < bytes) {
            throw new EOFException();
        }
        return new String(read, StandardCharsets.ISO_8859_1);
    }

    void skip(long bytes) throws IOException {
        input().skipNBytes(bytes);
    }

    /** Until the other side closes. */
    String rest() throws IOException {
        return new String(input().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    boolean isKeptAfter(Head answer) {
        return answer.get("Connection") == null;
    }

    boolean hasInput() throws IOException {
        return input().available() > 0;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.indexOf("\r\n") < 0) {
            line.append(read(1));
        }
        return line.substring(0, line.length() - 2);
    }

    void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
