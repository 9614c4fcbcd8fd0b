package io.lazuli.gateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** The network between a gateway and a relay. Each connection through it is one handshake. */
final class RelayTap implements AutoCloseable {

    /** Get a permit for each connection that begins, and for each that the relay or the gateway ends. */
    final Semaphore begun = new Semaphore(0);
    final Semaphore ended = new Semaphore(0);
    volatile int relayPort;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName(GatewayFixture.LOOPBACK));
    private final List<Socket> callers = new CopyOnWriteArrayList<>();
    private final List<Socket> held = new CopyOnWriteArrayList<>();
    private volatile boolean holding;
    private volatile List<Socket> forgotten = List.of();
    private volatile List<Socket> silenced = List.of();

    RelayTap() throws IOException {
        Thread.startVirtualThread(this::acceptAll);
    }

    int port() {
        return server.getLocalPort();
    }

    int handshakes() {
        return callers.size();
    }

    /** The open connections end at their next byte, as after the restart of a machine. */
    void forget() {
        forgotten = List.copyOf(callers);
    }

    /** The open connections lose all that the gateway sends. */
    void silence() {
        silenced = List.copyOf(callers);
    }

    /** New connections get no handshake, so a request must take a link that is open. */
    void holdNew() {
        holding = true;
    }

    void cut() throws IOException {
        for (Socket caller : callers) {
            caller.close();
        }
    }

    private void acceptAll() {
        try {
            while (!server.isClosed()) {
                Socket caller = server.accept();
                if (holding) {
                    held.add(caller);
                    continue;
                }
                callers.add(caller);
                Socket relay = new Socket(GatewayFixture.LOOPBACK, relayPort);
                Thread.startVirtualThread(() -> copy(relay, caller));
                Thread.startVirtualThread(() -> {
                    copy(caller, relay);
                    ended.release();
                });
                begun.release();
            }
        } catch (IOException expected) {
            // The test is over.
        }
    }

    private void copy(Socket from, Socket to) {
        try (from; to) {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[1 << 16];
            int count = from.getInputStream().read(bytes);
            while (count > 0 && !forgotten.contains(from)) {
                to.getOutputStream().write(bytes, 0, silenced.contains(from) ? 0 : count);
                count = from.getInputStream().read(bytes);
            }
        } catch (IOException expected) {
            // The other direction has closed both.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        callers.addAll(held);
        cut();
    }
}
