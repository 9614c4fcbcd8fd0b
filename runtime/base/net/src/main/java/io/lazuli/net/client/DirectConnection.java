package io.lazuli.net.client;

import io.lazuli.net.client.DirectHttpClient.Request;
import io.lazuli.net.client.DirectHttpClient.Response;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** One connection of a {@link DirectHttpClient}. One thread uses it at a time. Any thread, or an interrupt, may close it. */
final class DirectConnection {

    private static final System.Logger LOG = System.getLogger(DirectConnection.class.getName());
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final char DELETE = 0x7F;
    private static final char LAST_OF_LATIN_1 = 0xFF;

    private final URI origin;
    private final SocketChannel channel = SocketChannel.open();
    private OutputStream out;
    private HttpResponseReader reader;
    private volatile boolean progressed;
    private volatile Duration exceededTimeout;

    DirectConnection(URI origin) throws IOException {
        this.origin = origin;
    }

    boolean serves(URI url) {
        return url.getScheme().equals(origin.getScheme()) && url.getRawAuthority().equals(origin.getRawAuthority());
    }

    boolean needsTls() {
        return !origin.getScheme().equalsIgnoreCase("http");
    }

    boolean isConnected() {
        return reader != null;
    }

    void connect(Optional<SSLSocketFactory> tls) throws IOException {
        InetSocketAddress address = new InetSocketAddress(origin.getHost(), port());
        if (address.isUnresolved()) {
            throw new UnknownHostException("no address is known for " + origin.getHost());
        }
        channel.socket().setTcpNoDelay(true);
        channel.connect(address);
        Socket socket = tls.isPresent() ? handshake(tls.get()) : channel.socket();
        out = new BufferedOutputStream(socket.getOutputStream(), HttpResponseReader.BUFFER_BYTES);
        reader = new HttpResponseReader(socket.getInputStream(), () -> progressed = true);
    }

    private Socket handshake(SSLSocketFactory tls) throws IOException {
        String host = origin.getHost().replaceAll("^\\[|[].]$", "");
        SSLSocket socket = (SSLSocket) tls.createSocket(channel.socket(), host, port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // By itself the JDK indicates only names that have a dot. Addresses are never indicated.
        if (!host.matches("[\\d.]+|.*:.*")) {
            parameters.setServerNames(List.of(new SNIHostName(host)));
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private int port() {
        return origin.getPort() < 0 ? defaultPort() : origin.getPort();
    }

    private int defaultPort() {
        return needsTls() ? HTTPS_PORT : HTTP_PORT;
    }

    Response exchange(Request request, int maxBodyBytes) throws IOException {
        progressed = false;
        try {
            write(request);
        } catch (IOException broken) {
            // A server may refuse a request by its head, and hang up without reading the body.
            try {
                return reader.read(request.method(), maxBodyBytes);
            } catch (IOException unanswered) {
                LOG.log(System.Logger.Level.DEBUG, "a request that could not be written has no answer", unanswered);
                throw broken;
            } finally {
                close();
            }
        }
        return reader.read(request.method(), maxBodyBytes);
    }

    private void write(Request request) throws IOException {
        out.write(head(request).getBytes(StandardCharsets.ISO_8859_1));
        for (int at = 0; at < request.bodyBytes(); at += HttpResponseReader.MAX_IO_BYTES) {
            out.write(request.body(), at, Math.min(HttpResponseReader.MAX_IO_BYTES, request.bodyBytes() - at));
        }
        out.flush();
    }

    private String head(Request request) {
        String ascii = request.url().toASCIIString();
        URI url = ascii.equals(request.url().toString()) ? request.url() : URI.create(ascii);
        StringBuilder head = new StringBuilder(request.method()).append(' ')
                .append(url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                .append(url.getRawQuery() == null ? "" : "?" + url.getRawQuery())
                .append(" HTTP/1.1\r\nHost: ").append(url.getHost()).append(port() == defaultPort() ? "" : ":" + port())
                .append("\r\nUser-Agent: lazuli\r\n");
        if (request.bodyBytes() > 0 || !(request.method().equals("GET") || request.method().equals("HEAD"))) {
            head.append("Content-Length: ").append(request.bodyBytes()).append("\r\n");
        }
        request.headers().forEach((name, value) -> {
            if (name.isEmpty() || name.indexOf(':') >= 0 || !isText(name, '!') || !isText(value.replace('\t', ' '), ' ')) {
                throw new IllegalArgumentException("a header has a character that HTTP forbids");
            }
            if (!name.equalsIgnoreCase("Content-Length") && !name.equalsIgnoreCase("Host")) {
                head.append(name).append(": ").append(value).append("\r\n");
            }
        });
        return head.append("\r\n").toString();
    }

    private static boolean isText(String text, char lowest) {
        for (char letter : text.toCharArray()) {
            if (letter < lowest || letter == DELETE || letter > LAST_OF_LATIN_1) {
                return false;
            }
        }
        return true;
    }

    /** Whether the last response lets another request follow. */
    boolean isKeptAlive() throws IOException {
        return channel.isOpen() && reader.isKeptAlive();
    }

    /** Whether the server has closed it since the last response, or has sent what nobody asked for. */
    boolean isStale() {
        if (!isConnected()) {
            return false;
        }
        try {
            channel.configureBlocking(false);
            int read = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return read != 0;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "an idle connection has broken", e);
            return true;
        }
    }

    /** Closes it unless bytes of the response's body have arrived since the last call. */
    void closeIfStalled(Duration timeout) {
        if (!progressed) {
            exceededTimeout = timeout;
            close();
        }
        progressed = false;
    }

    Optional<Duration> exceededTimeout() {
        return Optional.ofNullable(exceededTimeout);
    }

    /** It sends no closing alert of TLS, since that could block. */
    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot close a connection", e);
        }
    }
}
