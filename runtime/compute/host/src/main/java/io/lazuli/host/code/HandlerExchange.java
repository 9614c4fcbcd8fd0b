package io.lazuli.host.code;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The exchange that a handler gets. Try-with-resources closes an exchange also on the way of an exception, and the JDK's would
 * then end half an answer as if it were whole. So closing this one ends only an answer that has all its announced bytes.
 * Any other ends with {@link #finish} or {@link #fail}. For one thread at a time.
 */
final class HandlerExchange extends HttpExchange {

    /** For as long as a connection lives, the server keeps a buffer of twice its largest write. */
    private static final int MAX_WRITE_BYTES = 16 << 10;
    private static final long NO_BODY = -1;
    private static final long UNKNOWN_LENGTH = 0;
    private static final byte[] FAILURE_TEXT = "Internal Server Error\n".getBytes(StandardCharsets.US_ASCII);

    private final HttpExchange received;
    private final boolean headRequest;
    /** The JDK's exchanges share theirs with all other requests. */
    private final Map<String, Object> attributes = new HashMap<>();
    private OutputStream body = new Body();
    private boolean headSent;
    private boolean lengthKnown;
    private long missingBytes;
    private boolean bodyClosed;
    private boolean clientIsGone;

    HandlerExchange(HttpExchange received) {
        this.received = received;
        this.headRequest = received.getRequestMethod().equals("HEAD");
    }

    /** The handler has returned. */
    void finish() throws IOException {
        if (!headSent) {
            throw new IOException("the handler returned without calling sendResponseHeaders");
        }
        body.close();
        if (missingBytes > 0 && !headRequest) {
            throw new IOException("the handler wrote " + missingBytes + " bytes less than it announced");
        }
        if (clientIsGone) {
            throw new IOException("the answer was cut off");
        }
        send(OutputStream::close);
    }

    /** Answers 500 if no answer has begun. @throws IOException if the connection has to be cut instead */
    void fail() throws IOException {
        if (!headSent) {
            // A channel closes itself when an interrupted thread uses it.
            Thread.interrupted();
            getResponseHeaders().clear();
            getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            sendResponseHeaders(HttpURLConnection.HTTP_INTERNAL_ERROR, FAILURE_TEXT.length);
            new Body().write(FAILURE_TEXT);
        }
        if (!headRequest && !isWhole()) {
            // Without the head a gateway would take this for the death of the instance, and repeat the request.
            send(OutputStream::flush);
            throw new IOException("the handler failed within its answer");
        }
        send(OutputStream::close);
    }

    /** Whether the client takes no more of the answer, which is no fault of the handler. */
    boolean clientIsGone() {
        return clientIsGone;
    }

    @Override
    public void sendResponseHeaders(int status, long lengthBytes) throws IOException {
        boolean empty = lengthBytes == NO_BODY || status < HttpURLConnection.HTTP_OK
                || status == HttpURLConnection.HTTP_NO_CONTENT || status == HttpURLConnection.HTTP_NOT_MODIFIED;
        if (headRequest && !empty && lengthBytes != UNKNOWN_LENGTH) {
            getResponseHeaders().set("Content-Length", Long.toString(lengthBytes));
        }
        received.sendResponseHeaders(status, empty || headRequest ? NO_BODY : lengthBytes);
        headSent = true;
        lengthKnown = empty || lengthBytes != UNKNOWN_LENGTH;
        missingBytes = empty ? 0 : lengthBytes;
        if (!lengthKnown) {
            // A stream of events may have nothing to say for a long time.
            send(OutputStream::flush);
        }
    }

    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException e) {
            clientIsGone = true;
        }
    }

    @Override
    public OutputStream getResponseBody() {
        return body;
    }

    @Override
    public void setStreams(InputStream request, OutputStream response) {
        received.setStreams(request, null);
        body = Objects.requireNonNullElse(response, body);
    }

    @Override
    public Object getAttribute(String name) {
        return attributes.get(Objects.requireNonNull(name));
    }

    @Override
    public void setAttribute(String name, Object value) {
        attributes.put(Objects.requireNonNull(name), value);
    }

    @Override
    public Headers getRequestHeaders() {
        return received.getRequestHeaders();
    }

    @Override
    public Headers getResponseHeaders() {
        return received.getResponseHeaders();
    }

    @Override
    public URI getRequestURI() {
        return received.getRequestURI();
    }

    @Override
    public String getRequestMethod() {
        return received.getRequestMethod();
    }

    @Override
    public HttpContext getHttpContext() {
        return received.getHttpContext();
    }

    @Override
    public InputStream getRequestBody() {
        return received.getRequestBody();
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return received.getRemoteAddress();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return received.getLocalAddress();
    }

    @Override
    public int getResponseCode() {
        return received.getResponseCode();
    }

    @Override
    public String getProtocol() {
        return received.getProtocol();
    }

    @Override
    public HttpPrincipal getPrincipal() {
        return received.getPrincipal();
    }

    private boolean isWhole() {
        return lengthKnown && missingBytes == 0 && !clientIsGone;
    }

    private void send(Sending sending) throws IOException {
        if (headRequest) {
            return;
        }
        try {
            sending.to(received.getResponseBody());
        } catch (IOException e) {
            clientIsGone = true;
            throw e;
        }
    }

    private interface Sending {
        void to(OutputStream client) throws IOException;
    }

    private final class Body extends OutputStream {

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            Objects.checkFromIndexSize(from, length, bytes.length);
            if (!headSent || bodyClosed) {
                throw new IOException(headSent ? "the answer is closed" : "sendResponseHeaders has not been called");
            }
            if (lengthKnown && length > missingBytes) {
                throw new IOException("the handler writes more bytes than it announced");
            }
            if (headRequest && !lengthKnown) {
                // Nothing else would end an endless stream.
                clientIsGone = true;
                throw new IOException("the answer to HEAD has no body");
            }
            send(client -> {
                for (int done = 0; done < length; done += MAX_WRITE_BYTES) {
                    client.write(bytes, from + done, Math.min(MAX_WRITE_BYTES, length - done));
                }
            });
            missingBytes -= lengthKnown ? length : 0;
        }

        @Override
        public void flush() throws IOException {
            if (headSent && !bodyClosed) {
                send(OutputStream::flush);
            }
        }

        @Override
        public void close() throws IOException {
            if (headSent && !bodyClosed) {
                bodyClosed = true;
                send(isWhole() ? OutputStream::close : OutputStream::flush);
            }
        }
    }
}
