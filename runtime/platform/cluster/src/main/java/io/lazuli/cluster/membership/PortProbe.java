package io.lazuli.cluster.membership;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a member's cluster port is closed. A machine that is cut off does not answer, and then nothing is
 * known. One probe of an address at a time, each for {@value #TIMEOUT_MILLIS} ms at most; a port that was open is left
 * alone for {@value #REST_MILLIS} ms.
 */
final class PortProbe {

    private static final Logger LOG = LoggerFactory.getLogger(PortProbe.class);

    private static final long TIMEOUT_MILLIS = 1_000;
    private static final long REST_MILLIS = 1_000;

    private final EndedPeers ended;
    /** Addresses that are being probed, or left alone. */
    private final Set<Address> busy = ConcurrentHashMap.newKeySet();

    PortProbe(EndedPeers ended) {
        this.ended = ended;
    }

    /** Tells {@link EndedPeers} if the port refuses; returns at once. */
    void probe(Address address) {
        if (busy.add(address)) {
            // Looking up a name blocks.
            Thread.ofPlatform().daemon().name("port-probe").start(() -> connect(address));
        }
    }

    private void connect(Address address) {
        InetSocketAddress port = new InetSocketAddress(address.host().get(), (Integer) address.port().get());
        if (port.isUnresolved()) {
            busy.remove(address);
            return;
        }
        AsynchronousSocketChannel channel;
        try {
            channel = AsynchronousSocketChannel.open();
        } catch (IOException e) {
            busy.remove(address);
            LOG.warn("cannot probe {}: {}", address, e.toString());
            return;
        }
        CompletableFuture<Void> connected = new CompletableFuture<>();
        connected.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).whenComplete((done, failure) -> {
            close(channel);
            if (failure == null) {
                CompletableFuture.delayedExecutor(REST_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> busy.remove(address));
                return;
            }
            busy.remove(address);
            // The kernel's time-out has this type too, but comes long after that of the probe.
            if (failure instanceof ConnectException) {
                ended.found(address.toString(), System.nanoTime());
            }
        });
        channel.connect(port, null, new CompletionHandler<>() {
            @Override
            public void completed(Void result, Object attachment) {
                connected.complete(null);
            }

            @Override
            public void failed(Throwable failure, Object attachment) {
                connected.completeExceptionally(failure);
            }
        });
    }

    private static void close(AsynchronousSocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("a probe did not close: {}", e.toString());
        }
    }
}
