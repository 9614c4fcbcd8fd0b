package io.lazuli.systemtest.tls;

import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.testing.Await;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * POSTs over TLS to loopback at a constant rate, whether answers come or not. The targets take turns. Every other round uses kept
 * connections, and the rest new ones. Unlike the clients of libraries it repeats nothing and resumes no session, so each new
 * connection checks a certificate against the CA's file as it is then.
 */
final class TlsTraffic implements AutoCloseable {

    private static final String BODY = "<QueueMessage><MessageText>sealed</MessageText></QueueMessage>";
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    private final Path authorities;
    private final List<URI> targets;
    private final Map<URI, Queue<SSLSocket>> kept = new ConcurrentHashMap<>();
    private final Map<URI, X509Certificate> lastSeen = new ConcurrentHashMap<>();
    private final Set<X509Certificate> seen = ConcurrentHashMap.newKeySet();
    private final AtomicInteger handshakes = new AtomicInteger();
    private final List<CompletableFuture<Optional<String>>> requests = new CopyOnWriteArrayList<>();
    private final ExecutorService senders = Executors.newCachedThreadPool();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> ticks;

    /** Begins at once. */
    TlsTraffic(Path authorities, List<URI> targets, int requestsPerSecond) {
        this.authorities = authorities;
        this.targets = targets;
        targets.forEach(target -> kept.put(target, new ConcurrentLinkedQueue<>()));
        ticks = clock.scheduleAtFixedRate(this::begin, 0, TimeUnit.SECONDS.toNanos(1) / requestsPerSecond, TimeUnit.NANOSECONDS);
    }

    /** Returns when all requests so far have ended, and one more to each target on a kept and on a new connection. */
    void awaitRound() {
        int goal = requests.size() + 2 * targets.size();
        Await.until("a round of requests is sent", () -> requests.size() >= goal);
        List.copyOf(requests).forEach(CompletableFuture::join);
    }

    /** Whether the newest connection to each target has met a certificate that none of these is. */
    boolean meetsNoneOf(Set<X509Certificate> former) {
        return lastSeen.values().stream().noneMatch(former::contains);
    }

    Set<X509Certificate> certificatesSeen() {
        return Set.copyOf(seen);
    }

    /** Sends no more, and returns what went wrong with each request that has failed. */
    List<String> finish() {
        ticks.cancel(false);
        clock.close();
        List<String> failures = requests.stream().flatMap(request -> request.join().stream()).toList();
        System.out.println(requests.size() + " requests, " + failures.size() + " failed, " + handshakes + " handshakes, "
                + seen.size() + " certificates");
        return failures;
    }

    private void begin() {
        int number = requests.size();
        URI target = targets.get(number % targets.size());
        boolean keeps = number / targets.size() % 2 == 0;
        requests.add(CompletableFuture.supplyAsync(() -> send(target, keeps)
                .map(failure -> target.getAuthority() + (keeps ? ", kept: " : ", new: ") + failure), senders));
    }

    private Optional<String> send(URI target, boolean keeps) {
        try {
            SSLSocket idle = keeps ? kept.get(target).poll() : null;
            SSLSocket socket = idle == null ? connect(target) : idle;
            boolean reusable = false;
            try {
                String answer = exchange(socket, target);
                boolean succeeded = answer.startsWith("HTTP/1.1 2");
                reusable = keeps && succeeded;
                return succeeded ? Optional.empty() : Optional.of(answer);
            } finally {
                if (reusable) {
                    kept.get(target).add(socket);
                } else {
                    socket.close();
                }
            }
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    private SSLSocket connect(URI target) throws IOException {
        SSLContext context = KeyStores.context(Optional.empty(), KeyStores.trusting(Pem.certificatesOf(authorities)));
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), target.getPort());
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, target.getHost(), target.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Await.PATIENCE.toMillis());
        socket.startHandshake();
        X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        seen.add(certificate);
        lastSeen.put(target, certificate);
        handshakes.incrementAndGet();
        return socket;
    }

    private static String exchange(Socket socket, URI target) throws IOException {
        String path = target.getRawPath() + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery());
        socket.getOutputStream().write(("POST " + path + " HTTP/1.1\r\nHost: " + target.getAuthority()
                + "\r\nContent-Length: " + BODY.length() + "\r\n\r\n" + BODY).getBytes(StandardCharsets.UTF_8));
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("closed after: " + head);
            }
            head.append((char) next);
        }
        Matcher length = LENGTH.matcher(head);
        if (!length.find()) {
            throw new IOException("an answer without a length: " + head);
        }
        return head + new String(in.readNBytes(Integer.parseInt(length.group(1))), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        clock.close();
        senders.close();
        for (SSLSocket socket : kept.values().stream().flatMap(Queue::stream).toList()) {
            socket.close();
        }
    }
}
