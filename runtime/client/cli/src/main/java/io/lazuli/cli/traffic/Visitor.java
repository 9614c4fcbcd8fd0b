package io.lazuli.cli.traffic;

import io.lazuli.api.certs.Entrance;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.HostLookup;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;

/**
 * Resolves the cloud's names, and calls its standard ports. It sends no secret, uses no proxy and follows no redirect.
 *
 * @param timeout of all calls of the ports together, and again of all handshakes
 */
record Visitor(HostLookup lookup, Trust trust, int httpPort, int httpsPort, Duration timeout) {

    private static final int MAX_ADDRESSES = 64;
    private static final int MAX_ANSWER_BYTES = 8 << 10;
    /** A gateway answers with a number and the name of its node, also while it is not ready. */
    private static final String QUESTION = "GET /.lazuli/gateway HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

    private interface Call<Q, R> {
        R of(Q question) throws IOException;
    }

    Visit visit(Entrance entrance, long nowMillis) {
        List<String> hosts = entrance.hosts().stream().map(Entrance.Host::name).toList();
        Map<String, List<InetAddress>> resolved = lookup.resolve(Stream.of(hosts.stream(), Stream.of(entrance.virtualIp()),
                        entrance.edges().stream().flatMap(edge -> edge.addresses().stream()))
                .flatMap(names -> names).filter(name -> !name.isEmpty()).toList());
        List<InetAddress> doors = new Visit(entrance, resolved, List.of(), Map.of(), nowMillis).doors();
        List<Visit.Knock> knocks = inParallel(
                Stream.concat(doors.stream(), hosts.stream().flatMap(host -> resolved.get(host).stream())).distinct()
                        .limit(MAX_ADDRESSES)
                        .flatMap(address -> Stream.of(false, true).map(tls -> new Visit.Knock(address, tls, ""))).toList(),
                knock -> answered(knock, entrance), (knock, failure) -> new Visit.Knock(knock.address(), knock.tls(), failure));
        // The certificate of a host whose record is wrong is read where the record should lead.
        Map<String, InetAddress> servers = new HashMap<>();
        hosts.forEach(host -> Stream.concat(resolved.get(host).stream(), doors.stream())
                .filter(address -> knocks.contains(new Visit.Knock(address, true, ""))).findFirst()
                .ifPresent(address -> servers.put(host, address)));
        List<String> served = List.copyOf(servers.keySet());
        List<Visit.Shown> shown = inParallel(served, host -> shown(host, servers.get(host)),
                (host, failure) -> new Visit.Shown(servers.get(host), Optional.empty(), failure));
        Map<String, Visit.Shown> certificates = new HashMap<>();
        IntStream.range(0, served.size()).forEach(i -> certificates.put(served.get(i), shown.get(i)));
        return new Visit(entrance, resolved, knocks, certificates, nowMillis);
    }

    private Visit.Knock answered(Visit.Knock knock, Entrance entrance) throws IOException {
        InetAddress address = knock.address();
        // Whoever owns a routed name chooses its addresses.
        if (address.isLinkLocalAddress() || address.isAnyLocalAddress() || address.isMulticastAddress()) {
            throw new IOException("no visitor can reach such an address");
        }
        try (Socket plain = connected(address, knock.tls() ? httpsPort : httpPort);
                Socket socket = knock.tls() ? secured(plain, address.getHostAddress(), new Witness()) : plain) {
            socket.getOutputStream().write(QUESTION.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.ISO_8859_1);
            String node = answer.replaceFirst("(?s)^HTTP/1\\.[01] 200 .*\r\n[0-9]+ ([a-z0-9-]+)(\r\n.*)?$", "$1");
            if (entrance.edges().stream().noneMatch(edge -> edge.node().equals(node))) {
                throw new IOException(answer.isEmpty() ? "it closes without an answer" : "another server answers");
            }
            return knock;
        }
    }

    private Visit.Shown shown(String host, InetAddress address) throws IOException {
        Witness witness = new Witness();
        try (Socket plain = connected(address, httpsPort); SSLSocket socket = secured(plain, host, witness)) {
            socket.startHandshake();
        }
        Optional<X509Certificate> own = Optional.of(witness.chain[0]);
        try {
            trust.checkServerTrusted(witness.chain, witness.authType);
            return new Visit.Shown(address, own, "");
        } catch (CertificateException e) {
            return new Visit.Shown(address, own, reason(e));
        }
    }

    private static Socket connected(InetAddress address, int port) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        // A failed attempt closes the socket.
        socket.connect(new InetSocketAddress(address, port));
        return socket;
    }

    private static SSLSocket secured(Socket plain, String host, Witness witness) throws IOException {
        return (SSLSocket) KeyStores.context(Optional.empty(), witness).getSocketFactory()
                .createSocket(plain, host, plain.getPort(), true);
    }

    /** The timeout interrupts the virtual threads, which closes their sockets. So a server that drips bytes holds nobody. */
    private <Q, R> List<R> inParallel(List<Q> questions, Call<Q, R> call, BiFunction<Q, String, R> failed) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<R>> answers = threads.invokeAll(
                    questions.stream().<Callable<R>>map(question -> () -> call.of(question)).toList(),
                    timeout.toMillis(), TimeUnit.MILLISECONDS);
            return IntStream.range(0, questions.size()).mapToObj(i -> switch (answers.get(i).state()) {
                case SUCCESS -> answers.get(i).resultNow();
                case FAILED -> failed.apply(questions.get(i), reason(answers.get(i).exceptionNow()));
                case CANCELLED, RUNNING -> failed.apply(questions.get(i), "no answer within " + timeout.toSeconds() + " s");
            }).toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("the check of the standard ports was interrupted");
        }
    }

    private static String reason(Throwable failure) {
        return failure.getCause() != null ? reason(failure.getCause())
                : failure.getMessage() != null ? failure.getMessage() : failure.toString();
    }

    /** Notes a server's chain, which is judged after the handshake. */
    private static final class Witness implements X509TrustManager {

        private X509Certificate[] chain;
        private String authType;

        @Override
        public void checkServerTrusted(X509Certificate[] presented, String type) {
            chain = presented.clone();
            authType = type;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] presented, String type) throws CertificateException {
            throw new CertificateException("only servers are checked here");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
