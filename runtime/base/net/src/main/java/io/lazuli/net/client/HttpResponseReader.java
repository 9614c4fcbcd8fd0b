package io.lazuli.net.client;

import io.lazuli.net.client.DirectHttpClient.Response;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/** Reads the responses of one connection into memory. Apache HttpCore parses and frames them. */
final class HttpResponseReader {

    /** Also the longest line. */
    static final int BUFFER_BYTES = 32 << 10;
    /** The JDK passes bytes through a native buffer of the call's size, which each thread keeps. */
    static final int MAX_IO_BYTES = 256 << 10;

    /** Each key of a blob's metadata is one. */
    private static final int MAX_HEADERS = 4_096;
    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxLineLength(BUFFER_BYTES).setMaxHeaderCount(MAX_HEADERS).build();

    private enum Phase { HEAD, FRAMED_BODY, BODY_UNTIL_CLOSED }

    private final InputStream in;
    private final SessionInputBufferImpl buffer = new SessionInputBufferImpl(BUFFER_BYTES, BUFFER_BYTES);
    private final DefaultHttpResponseParser parser = new DefaultHttpResponseParser(LIMITS);
    private Phase phase = Phase.HEAD;
    private boolean keptAlive;

    HttpResponseReader(InputStream socket, Runnable onBodyBytes) {
        in = new FilterInputStream(socket) {
            @Override
            public int read(byte[] into, int offset, int maxBytes) throws IOException {
                int read = super.read(into, offset, Math.min(maxBytes, MAX_IO_BYTES));
                // HttpCore would take the end of the stream for the end of the headers.
                if (read < 0 && phase != Phase.BODY_UNTIL_CLOSED) {
                    throw new EOFException("the connection was closed before the end of the answer");
                }
                if (phase != Phase.HEAD) {
                    onBodyBytes.run();
                }
                return read;
            }
        };
    }

    /** Skips interim responses. The method is that of the request. */
    Response read(String method, int maxBodyBytes) throws IOException {
        phase = Phase.HEAD;
        try {
            HttpResponse head = parser.parse(buffer, in);
            while (head.getCode() < HttpStatus.SC_OK) {
                head = parser.parse(buffer, in);
            }
            Map<String, String> headers = new HashMap<>();
            for (Header header : head.getHeaders()) {
                headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
            }
            keptAlive = DefaultConnectionReuseStrategy.INSTANCE
                    .keepAlive(new BasicHttpRequest(method, null, null, "/"), head, HttpCoreContext.create());
            long length = MessageSupport.canResponseHaveBody(method, head)
                    ? DefaultContentLengthStrategy.INSTANCE.determineLength(head) : 0;
            return new Response(head.getCode(), headers, body(length, maxBodyBytes));
        } catch (HttpException | IllegalArgumentException e) {
            throw new ProtocolException("the answer is no HTTP/1.1: " + e.getMessage());
        }
    }

    /** Whether the last response lets another follow, and nothing has come behind it. */
    boolean isKeptAlive() throws IOException {
        return keptAlive && !buffer.hasBufferedData() && in.available() == 0;
    }

    private byte[] body(long length, int maxBytes) throws IOException {
        phase = length == ContentLengthStrategy.UNDEFINED ? Phase.BODY_UNTIL_CLOSED : Phase.FRAMED_BODY;
        if (length > maxBytes) {
            throw tooLong(maxBytes);
        }
        if (length >= 0) {
            byte[] body = new byte[(int) length];
            new ContentLengthInputStream(buffer, in, length).readNBytes(body, 0, body.length);
            return body;
        }
        InputStream content = length == ContentLengthStrategy.CHUNKED ? new ChunkedInputStream(buffer, in, LIMITS)
                : new IdentityInputStream(buffer, in);
        byte[] body = content.readNBytes(maxBytes);
        if (content.read() >= 0) {
            throw tooLong(maxBytes);
        }
        return body;
    }

    private static IOException tooLong(int maxBytes) {
        return new IOException("the answer has more than " + maxBytes + " bytes");
    }
}
