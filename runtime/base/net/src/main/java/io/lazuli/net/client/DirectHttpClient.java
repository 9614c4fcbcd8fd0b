package io.lazuli.net.client;

import io.lazuli.net.certificate.KeyStores;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;

/**
 * An HTTP/1.1 client that does all work on the calling thread, where the JDK's client passes each exchange through several.
 * It keeps connections alive, never repeats a request, and uses no proxy. Its callers bound the connections. Any thread.
 */
public final class DirectHttpClient implements AutoCloseable {

    private static final int MAX_IDLE_CONNECTIONS = 64;
    /** A router may forget an idle connection without telling either end. */
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);
    /** A socket has no timeout for writes, so this closes it. */
    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("http-timeouts").factory());

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    /** The body is the first {@code bodyBytes} of the array. The client writes {@code Host} and {@code Content-Length} itself. */
    public record Request(String method, URI url, Map<String, String> headers, byte[] body, int bodyBytes) {

        /** The URL and the headers may hold credentials. */
        @Override
        public String toString() {
            return "a request to " + url.getHost();
        }
    }

    /** @param headers the first value of each, by its name in lower case */
    public record Response(int status, Map<String, String> headers, byte[] body) {}

    private record Idle(DirectConnection connection, long sinceNanos) {}

    private final Trust trust;
    private final Duration connectTimeout;
    private final int maxBodyBytes;
    /** The newest is first. */
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Set<DirectConnection> busy = new HashSet<>();
    private SSLSocketFactory tls;
    private boolean closed;

    /** @param maxBodyBytes of a response */
    public DirectHttpClient(Trust trust, Duration connectTimeout, int maxBodyBytes) {
        this.trust = trust;
        this.connectTimeout = connectTimeout;
        this.maxBodyBytes = maxBodyBytes;
    }

    /** False if the JVM's settings name a proxy for this URL. */
    public static boolean reaches(URI url) {
        ProxySelector proxies = ProxySelector.getDefault();
        return proxies == null || proxies.select(url).stream().allMatch(proxy -> proxy.type() == Proxy.Type.DIRECT);
    }

    /**
     * @param timeout until the body of the response begins, and then for each stretch in which no byte arrives
     * @throws IllegalArgumentException if a header has a character that HTTP forbids
     */
    public Response send(Request request, Duration timeout) throws IOException, InterruptedException {
        DirectConnection connection = acquire(request.url());
        Future<?> watch = watch(connection, timeout);
        boolean reusable = false;
        try {
            connect(connection);
            Response response = connection.exchange(request, maxBodyBytes);
            reusable = connection.isKeptAlive();
            return response;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw connection.exceededTimeout().map(time -> new IOException("no answer within " + time.toMillis() + " ms", e))
                    .orElse(e);
        } finally {
            watch.cancel(false);
            release(connection, reusable);
        }
    }

    private void connect(DirectConnection connection) throws IOException {
        if (!connection.isConnected()) {
            Optional<SSLSocketFactory> factory = connection.needsTls() ? Optional.of(tls()) : Optional.empty();
            Future<?> watch = watch(connection, connectTimeout);
            try {
                connection.connect(factory);
            } finally {
                watch.cancel(false);
            }
        }
    }

    private static Future<?> watch(DirectConnection connection, Duration timeout) {
        return TIMER.scheduleWithFixedDelay(
                () -> connection.closeIfStalled(timeout), timeout.toNanos(), timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** The JVM's own settings of TLS hold unless the trust adds to them. */
    private synchronized SSLSocketFactory tls() {
        if (tls == null) {
            tls = trust.addsRoots() ? KeyStores.context(Optional.empty(), trust).getSocketFactory()
                    : (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
        return tls;
    }

    private DirectConnection acquire(URI url) throws IOException {
        DirectConnection connection = take(url);
        while (connection.isStale()) {
            release(connection, false);
            connection = take(url);
        }
        return connection;
    }

    private synchronized DirectConnection take(URI url) throws IOException {
        if (closed) {
            throw new IOException("the client is closed");
        }
        while (!idle.isEmpty() && System.nanoTime() - idle.getLast().sinceNanos() > MAX_IDLE_TIME.toNanos()) {
            idle.removeLast().connection().close();
        }
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            DirectConnection kept = all.next().connection();
            if (kept.serves(url)) {
                all.remove();
                busy.add(kept);
                return kept;
            }
        }
        DirectConnection fresh = new DirectConnection(url);
        busy.add(fresh);
        return fresh;
    }

    private synchronized void release(DirectConnection connection, boolean reusable) {
        busy.remove(connection);
        if (!reusable || closed) {
            connection.close();
            return;
        }
        idle.addFirst(new Idle(connection, System.nanoTime()));
        if (idle.size() > MAX_IDLE_CONNECTIONS) {
            idle.removeLast().connection().close();
        }
    }

    /** Ends the connections, and the requests under way. */
    @Override
    public synchronized void close() {
        closed = true;
        busy.forEach(DirectConnection::close);
        idle.forEach(kept -> kept.connection().close());
        idle.clear();
    }
}
