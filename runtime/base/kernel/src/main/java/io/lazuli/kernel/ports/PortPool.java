package io.lazuli.kernel.ports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Hands out the TCP ports of web instances. All nodes and clouds of a machine share the range, and an instance may take long
 * to listen. So a node reserves a port by holding the UDP port of that number on loopback. That needs no shared file and ends
 * with the node's process. Safe for use by several threads.
 */
public final class PortPool {

    private final PortSettings settings;
    private final Executor afterRest;
    private int next;

    /**
     * @param random where in the range to begin, so that a restarted node is unlikely to use its former ports
     * @param afterRest runs a task when no gateway can know the former owner of a port any more
     */
    public PortPool(PortSettings settings, RandomGenerator random, Executor afterRest) {
        this.settings = settings;
        this.afterRest = afterRest;
        this.next = random.nextInt(settings.first(), settings.last() + 1);
    }

    /** Blocks. @return the reservation of its local port */
    public synchronized DatagramSocket reserve() {
        try {
            for (int tried = 0; tried <= settings.last() - settings.first(); tried++) {
                int port = next;
                next = port == settings.last() ? settings.first() : port + 1;
                Optional<DatagramSocket> reservation = tryToReserve(port);
                if (reservation.isPresent()) {
                    return reservation.get();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the node cannot reserve a port: " + e.getMessage(), e);
        }
        throw new IllegalStateException(
                "no port from " + settings.first() + " to " + settings.last() + " is free (lazuli.host.ports)");
    }

    /** Frees the port once no gateway can know its former owner. */
    public void release(DatagramSocket reservation) {
        afterRest.execute(reservation::close);
    }

    /** Empty if another node has reserved the port, or any program listens on it. */
    private static Optional<DatagramSocket> tryToReserve(int port) throws IOException {
        DatagramSocket reservation = new DatagramSocket(null);
        try (SocketChannel trial = SocketChannel.open()) {
            reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            trial.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(new InetSocketAddress(port));
            return Optional.of(reservation);
        } catch (IOException e) {
            reservation.close();
            if (e instanceof BindException) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
