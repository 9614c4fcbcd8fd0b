package io.lazuli.servlet;

import io.lazuli.servlet.session.StoredSessions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.server.ForwardedRequestCustomizer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.session.DefaultSessionIdManager;
import org.eclipse.jetty.session.HouseKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one WAR at the root of an address, behind the gateway. */
public final class WarServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WarServer.class);
    /** More than the gateway passes in either direction. */
    private static final int MAX_HEAD_BYTES = 72 << 10;
    /** Longer than the gateway's {@code silence-timeout} by default, so that the gateway decides. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);
    private static final int ACCEPT_QUEUE_CONNECTIONS = 1_024;
    private static final int EXPIRY_INTERVAL_SECONDS = 60;
    /** The part of the stop timeout that requests may use. The rest is for the application's own end. */
    private static final double DRAIN_SHARE = 0.8;
    private static final int MAX_CAUSES = 32;
    /** What Tomcat takes too. An encoded slash stays refused, as it is there. */
    private static final UriCompliance TOLERANT = UriCompliance.from(EnumSet.of(
            Violation.AMBIGUOUS_EMPTY_SEGMENT, Violation.AMBIGUOUS_PATH_ENCODING, Violation.ILLEGAL_PATH_CHARACTERS,
            Violation.BAD_UTF8_ENCODING, Violation.TRUNCATED_UTF8_ENCODING, Violation.BAD_PERCENT_ENCODING));

    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server, new HttpConnectionFactory(http()));

    /** @param arguments the WAR, the stop timeout in milliseconds, and for stored sessions their {@code CONTAINER/ROLE} */
    public static void run(Environment environment, String... arguments) {
        try {
            WarServer running = new WarServer();
            running.start(environment, List.of(arguments), System.getenv(), Path.of(System.getProperty("java.io.tmpdir")));
            Runtime.getRuntime().addShutdownHook(new Thread(running::close, "stop"));
        } catch (Exception | Error e) {
            // Jetty has logged the stack trace. The node shows the last line.
            System.err.println("Error: the WAR cannot start: " + describe(e));
            Runtime.getRuntime().halt(1);
        }
    }

    /** The port opens last, because the node takes an open port for a started application. */
    public void start(Environment environment, List<String> arguments, Map<String, String> variables, Path temporary)
            throws Exception {
        Optional<String> folder = arguments.stream().skip(2).findFirst();
        server.setHandler(environment.context(ContextSettings.of(environment, Path.of(arguments.getFirst()), temporary,
                folder.map(stored -> manager -> new StoredSessions(manager, variables, stored)),
                variables.containsKey("LAZULI_SIGN_IN"))));
        server.addBean(sessionIds(), true);
        server.setStopTimeout((long) (Long.parseLong(arguments.get(1)) * DRAIN_SHARE));
        server.start();
        environment.started();
        connector.setHost(variables.get("HOST"));
        connector.setPort(Integer.parseInt(variables.get("PORT")));
        connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        connector.setAcceptQueueSize(ACCEPT_QUEUE_CONNECTIONS);
        server.addConnector(connector);
        server.manage(connector);
        connector.start();
    }

    public Server jetty() {
        return server;
    }

    /** Where it listens. */
    public int port() {
        return connector.getLocalPort();
    }

    /** Accepts no more connections, waits for the requests under way, and stops the application. */
    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("the WAR has not stopped in order", e);
        }
    }

    /** An id does not name its instance, so it stays the same on the next one. */
    private DefaultSessionIdManager sessionIds() throws Exception {
        DefaultSessionIdManager ids = new DefaultSessionIdManager(server);
        ids.setWorkerName("");
        HouseKeeper expiry = new HouseKeeper();
        expiry.setIntervalSec(EXPIRY_INTERVAL_SECONDS);
        ids.setSessionHouseKeeper(expiry);
        return ids;
    }

    private static HttpConfiguration http() {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEAD_BYTES);
        http.setMaxResponseHeaderSize(MAX_HEAD_BYTES);
        http.setUriCompliance(TOLERANT);
        // The gateway writes Forwarded for every request. It does not remove all other headers that Jetty would believe.
        ForwardedRequestCustomizer forwarded = new ForwardedRequestCustomizer();
        forwarded.setForwardedOnly(true);
        forwarded.setForwardedCipherSuiteHeader(null);
        forwarded.setForwardedSslSessionIdHeader(null);
        http.addCustomizer(forwarded);
        http.addCustomizer((request, responseHeaders) -> withSingleSlashes(request));
        return http;
    }

    /** Otherwise {@code //admin} would pass the filters and constraints of {@code /admin}. */
    private static Request withSingleSlashes(Request request) {
        HttpURI uri = request.getHttpURI();
        if (!uri.hasAmbiguousEmptySegment()) {
            return request;
        }
        String path = uri.getPath().replaceAll("/(?:;[^/]*+)?(?=/)", "");
        return Request.serveAs(request, HttpURI.build(uri).path(path).query(uri.getQuery()).asImmutable());
    }

    /** One line with the innermost cause, which is where frameworks say what is wrong. */
    static String describe(Throwable failure) {
        Throwable root = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList().getLast();
        return root.toString().strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
