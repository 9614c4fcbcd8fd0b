package io.lazuli.host.instance;

import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.spec.role.RoleKind;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One health check of a web instance. It opens a new connection, so it also notices a server that accepts no more. */
final class HealthProbe {

    /** @param problem for people; empty if the check passed */
    record Result(String problem, boolean timedOut) {
        static final Result PASSED = new Result("", false);

        static Result failed(String problem) {
            return new Result(problem, false);
        }
    }

    /** Opens a connection to the instance. It blocks. */
    interface Connector {
        Socket connect(int port, int timeoutMillis) throws IOException;
    }

    private interface Conversation<T> {
        T run(InputStream in, OutputStream out) throws IOException;
    }

    /** The length and type of the SETTINGS frame with which an HTTP/2 server begins. */
    private static final Pattern HTTP2_START = Pattern.compile("\\x00\\x00.\\x04", Pattern.DOTALL);
    private static final int HTTP2_START_BYTES = 4;
    private static final int MAX_LINE_BYTES = 8 << 10;
    private static final int MAX_REST_BYTES = 1 << 20;
    private static final long MAX_REST_MILLIS = 100;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d ([1-9]\\d\\d)( .*)?", Pattern.DOTALL);
    private static final Pattern HTTPS_LOCATION = Pattern.compile("(?i)location:\\s*https://");
    /** At most one for each instance. Not virtual: roles with isolation node can hold every carrier. */
    private static final Executor THREADS =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("health-check").factory());

    private HealthProbe() {}

    /** @param pid of the instance, which is on the node's network */
    static CompletionStage<Result> check(long pid, String host, int port, HealthCheck check) {
        return unlessSuspended(pid, () -> checkNow((to, timeoutMillis) -> connect(host, to, timeoutMillis), host, port, check));
    }

    /** A role without HTTP passes if all its ports accept. */
    static CompletionStage<Result> check(long pid, CodeSpec code, HealthCheck check) {
        CodePlace place = code.place();
        if (code.grant().network().isEmpty()) {
            return check(pid, place.localHost(), place.port(), check);
        }
        Connector inside = (to, timeoutMillis) -> code.grant().network().get().networks().probe(place.port(), to, timeoutMillis);
        return unlessSuspended(pid, () -> code.kind() == RoleKind.WEB ? checkNow(inside, place.localHost(), place.port(), check)
                : checkPorts(inside, code.options().network().ports(), check));
    }

    private static CompletionStage<Result> unlessSuspended(long pid, Supplier<Result> check) {
        return CompletableFuture.supplyAsync(
                () -> isSuspended(pid) ? Result.failed("its process is suspended by a signal") : check.get(), THREADS);
    }

    private static Socket connect(String host, int port, int timeoutMillis) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static Result checkPorts(Connector instance, Map<String, Integer> ports, HealthCheck check) {
        for (Map.Entry<String, Integer> port : new TreeMap<>(ports).entrySet()) {
            try {
                instance.connect(port.getValue(), (int) check.timeoutMillis()).close();
            } catch (IOException e) {
                return new Result("its port " + port.getKey() + " (" + port.getValue() + ") does not accept: " + e.getMessage(),
                        e instanceof SocketTimeoutException);
            }
        }
        return Result.PASSED;
    }

    /** The port of such a process still accepts. False where there is no {@code /proc}. */
    private static boolean isSuspended(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            return stat.startsWith(") T", stat.lastIndexOf(')'));
        } catch (IOException e) {
            return false;
        }
    }

    private static Result checkNow(Connector instance, String host, int port, HealthCheck check) {
        String address = (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
        if (!check.path().isEmpty()) {
            return check.run(request -> ask(instance, address, port, check, request));
        }
        return switch (check.web().protocol()) {
            case HTTP1 -> checkAccepts(instance, port, check);
            case HTTP2 -> checkHandshake(instance, port, check);
            case GRPC -> checkGrpc(instance, address, port, check);
        };
    }

    private static Result checkAccepts(Connector instance, int port, HealthCheck check) {
        try {
            instance.connect(port, (int) check.timeoutMillis()).close();
            return Result.PASSED;
        } catch (IOException e) {
            return check.failed("connecting", e);
        }
    }

    private static Result checkHandshake(Connector instance, int port, HealthCheck check) {
        try {
            return converse(instance, port, check, (in, out) -> {
                Http2Probe.handshake(in, out);
                return Result.PASSED;
            });
        } catch (IOException e) {
            return check.failed("connecting by HTTP/2", e);
        }
    }

    private static Result checkGrpc(Connector instance, String address, int port, HealthCheck check) {
        GrpcHealth health = new GrpcHealth(check.web().healthService());
        try {
            return health.judge(converse(
                    instance, port, check, (in, out) -> Http2Probe.post(in, out, GrpcHealth.head(address), health.body())));
        } catch (IOException e) {
            return check.failed(health.text(), e);
        }
    }

    private static HealthCheck.Answer ask(
            Connector instance, String address, int port, HealthCheck check, HealthCheck.Request request) throws IOException {
        String authority = request.host().isEmpty() ? address : request.host();
        try {
            return converse(instance, port, check, (in, out) -> check.web().protocol().isHttp2()
                    ? Http2Probe.get(in, out, authority, check.path(), request.https())
                    : get(in, out, authority, check.path(), request.https()));
        } catch (EOFException e) {
            return new HealthCheck.Answer(HealthCheck.Answer.CLOSED, false);
        }
    }

    private static <T> T converse(Connector instance, int port, HealthCheck check, Conversation<T> conversation)
            throws IOException {
        long begunNanos = System.nanoTime();
        try (Socket socket = instance.connect(port, (int) check.timeoutMillis())) {
            TimedInput timed =
                    new TimedInput(socket, check.timeoutMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
            T result = conversation.run(new BufferedInputStream(timed), socket.getOutputStream());
            skipRest(socket);
            return result;
        }
    }

    private static HealthCheck.Answer get(InputStream in, OutputStream out, String authority, String path, boolean https)
            throws IOException {
        out.write(("GET " + path + " HTTP/1.1\r\nHost: " + authority
                + (https ? "\r\nX-Forwarded-Proto: https\r\nForwarded: proto=https" : "")
                + "\r\nUser-Agent: lazuli-health\r\nAccept: */*\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        in.mark(HTTP2_START_BYTES);
        if (HTTP2_START.matcher(new String(in.readNBytes(HTTP2_START_BYTES), StandardCharsets.ISO_8859_1)).matches()) {
            throw new ProtocolException("the server speaks HTTP/2, so the role needs 'protocol = http2' or 'protocol = grpc'");
        }
        in.reset();
        int status = status(in);
        boolean redirect = status >= HttpURLConnection.HTTP_MULT_CHOICE && status < HttpURLConnection.HTTP_BAD_REQUEST;
        return new HealthCheck.Answer(status, redirect && leadsToHttps(in));
    }

    /** Of the final answer; interim ones such as 103 are skipped. */
    static int status(InputStream answer) throws IOException {
        while (true) {
            String line = line(answer);
            Matcher statusLine = STATUS_LINE.matcher(line);
            if (!statusLine.matches()) {
                throw new ProtocolException("the answer is not HTTP/1");
            }
            int status = Integer.parseInt(statusLine.group(1));
            if (status >= HttpURLConnection.HTTP_OK) {
                return status;
            }
            while (!line.isEmpty()) {
                line = line(answer);
            }
        }
    }

    private static boolean leadsToHttps(InputStream headers) {
        try {
            for (String line = line(headers); !line.isEmpty(); line = line(headers)) {
                if (HTTPS_LOCATION.matcher(line).lookingAt()) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            // The status alone decides.
            return false;
        }
    }

    private static String line(InputStream answer) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int b = answer.read(); b != '\n'; b = answer.read()) {
            if (b < 0) {
                throw new EOFException("the connection was closed without an answer");
            }
            if (line.length() < MAX_LINE_BYTES) {
                line.append((char) b);
            }
        }
        return line.toString().stripTrailing();
    }

    /** Servers log an error when a client leaves within an answer. */
    private static void skipRest(Socket socket) {
        try {
            new TimedInput(socket, MAX_REST_MILLIS).skip(MAX_REST_BYTES);
        } catch (IOException e) {
            // The status alone decides.
        }
    }

    /** All reads together have one time limit. */
    private static final class TimedInput extends InputStream {

        private final Socket socket;
        private final long deadlineNanos;

        TimedInput(Socket socket, long timeoutMillis) {
            this.socket = socket;
            this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        }

        @Override
        public int read() throws IOException {
            return inTime().read();
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return inTime().read(bytes, from, length);
        }

        private InputStream inTime() throws IOException {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (leftMillis <= 0) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout((int) leftMillis);
            return socket.getInputStream();
        }
    }
}
