package io.lazuli.gateway.service;

import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.NativeLoops;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortPool;
import io.lazuli.kernel.ports.PortSettings;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.web.RelayAccess;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * The relay to the images of a node that has no TLS with the others. It starts with the first image. Its port is one of those
 * for web instances, which such nodes reach already. Any thread.
 */
public final class ImageRelay implements AutoCloseable {

    private static final long BIND_TIMEOUT_SECONDS = 10;

    private final ServiceContext node;
    private final SandboxConnector images;
    private volatile RelayAccess access = RelayAccess.NONE;
    private Optional<Vertx> loops = Optional.empty();
    private boolean closed;

    public ImageRelay(ServiceContext node, SandboxConnector images) {
        this.node = node;
        this.images = images;
    }

    public RelayAccess access() {
        return access;
    }

    /** Starts it unless it runs or is not needed, and tells whether it has. It blocks. */
    public synchronized boolean open() throws IOException {
        CloudTls tls = node.require(CloudTls.class);
        if (closed || access.isPresent() || tls.nodes().isPresent()) {
            return false;
        }
        SecureRandom random = new SecureRandom();
        String key = HexFormat.of().toHexDigits(random.nextLong()) + HexFormat.of().toHexDigits(random.nextLong());
        loops = loops.or(() -> Optional.of(NativeLoops.create(GatewaySettings.of(node.config()).eventLoops())));
        // No pool hands out a port that has a listener, so the reservation may end then.
        try (DatagramSocket reserved = new PortPool(PortSettings.of(node.config()), random, Runnable::run).reserve()) {
            int port = reserved.getLocalPort();
            PortRelay relay = PortRelay.plain("images", loops.orElseThrow(), key, tls.settings().limits(),
                    new HostPort(node.place().bindHost(), port), images);
            relay.listen().toCompletableFuture().orTimeout(BIND_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
            access = new RelayAccess(node.place().id().value(), new HostPort(node.place().host(), port).toString(), key);
            return true;
        } catch (CompletionException | UncheckedIOException | IllegalStateException e) {
            throw new IOException("the relay to images cannot start: " + Failures.cause(e), e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        loops.ifPresent(NativeLoops::close);
    }
}
