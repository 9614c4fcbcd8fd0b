package io.lazuli.host.link;

import io.lazuli.net.listen.BlockingListeners;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the role code of a node connects to it, on the loopback address. A connection begins with the token of a run. That
 * alone decides whose data it reaches.
 */
public final class LinkServer implements AutoCloseable {

    /** Hold a snapshot and its description. What a node has to keep in memory for a role host is the smaller. */
    private static final int MAX_FRAME_BYTES = (8 << 20) + (64 << 10);
    private static final int MAX_TRUSTED_FRAME_BYTES = (1 << 30) + (64 << 10);
    private static final int TOKEN_CHARS = new UUID(0, 0).toString().length();
    /** Each brings new credit, while the work of the one before may still wait. */
    private static final int MAX_LINKS_PER_RUN = 3;
    private static final int MAX_HANDSHAKES = 256;
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 30_000;
    private static final Duration ACCEPT_BACKOFF = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(LinkServer.class);

    private record Run(InstanceSpec instance, Optional<Link> link, int links) {}

    private final NodeServices services;
    private final ServerSocket listener;
    private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
    private final Map<String, Run> runsByToken = new ConcurrentHashMap<>();

    /** Listens on a port that the system chooses. */
    public LinkServer(NodeServices services) {
        this.services = services;
        try {
            this.listener = BlockingListeners.loopback(LinkAddress.LOOPBACK, MAX_HANDSHAKES);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen for role code on the loopback address", e);
        }
        Thread.ofVirtual().name("link-server").start(this::accept);
    }

    /** Lets one run of the instance connect, until it is revoked. */
    public LinkAddress admit(InstanceSpec instance) {
        String token = UUID.randomUUID().toString();
        runsByToken.put(token, new Run(instance, Optional.empty(), 0));
        return new LinkAddress(listener.getLocalPort(), token, maxFrameBytes(instance));
    }

    /** Code of the run that goes on nevertheless reaches nothing any more. */
    public void revoke(String token) {
        Optional.ofNullable(runsByToken.remove(token)).flatMap(Run::link)
                .ifPresent(link -> link.end("the instance has ended", false));
    }

    /** The JVM of the run has ended by itself. It must come before {@link #revoke}. */
    public void reportCrash(String token) {
        Optional.ofNullable(runsByToken.get(token)).flatMap(Run::link)
                .ifPresent(link -> link.end("the instance has crashed", true));
    }

    @Override
    public void close() throws IOException {
        listener.close();
        runsByToken.keySet().forEach(this::revoke);
    }

    private static int maxFrameBytes(InstanceSpec instance) {
        return instance.isolation() == Isolation.NODE ? MAX_TRUSTED_FRAME_BYTES : MAX_FRAME_BYTES;
    }

    private void accept() {
        while (!listener.isClosed()) {
            handshakes.acquireUninterruptibly();
            try {
                Socket socket = listener.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException e) {
                handshakes.release();
                LockSupport.parkNanos(ACCEPT_BACKOFF.toNanos());
            }
        }
    }

    /** A run has one link. A second connection replaces the first. */
    private void serve(Socket socket) {
        try (socket) {
            String token = readToken(socket);
            Run run = runsByToken.get(token);
            if (run == null || run.links() >= MAX_LINKS_PER_RUN) {
                return;
            }
            Link link = new Link(maxFrameBytes(run.instance()));
            if (runsByToken.replace(token, run, new Run(run.instance(), Optional.of(link), run.links() + 1))) {
                run.link().ifPresent(earlier -> earlier.end("the instance has connected anew", false));
                link.start(() -> socket, services.connect(run.instance(), link));
                link.closed().toCompletableFuture().join();
            }
        } catch (IOException e) {
            LOG.debug("a connection gave no token", e);
        }
    }

    private String readToken(Socket socket) throws IOException {
        try {
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
            byte[] token = socket.getInputStream().readNBytes(TOKEN_CHARS);
            socket.setSoTimeout(0);
            return new String(token, StandardCharsets.US_ASCII);
        } finally {
            handshakes.release();
        }
    }
}
