package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The line between two machines, as TCP relays on the loopback address that count what passes in both directions. */
final class CountedLink implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int BACKLOG = 256;

    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong requests = new AtomicLong();

    /** Returns a port that leads to the given one. */
    int relayTo(int port) throws IOException {
        ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.getByName(GatewayProcess.LOOPBACK));
        listeners.add(listener);
        Thread.ofPlatform().daemon().start(() -> accept(listener, port));
        return listener.getLocalPort();
    }

    /** With the headers of HTTP and TLS, without those of TCP. */
    long bytes() {
        return bytes.get();
    }

    /** How often a client has begun to speak, on a new connection or after its server. */
    long requests() {
        return requests.get();
    }

    private void accept(ServerSocket listener, int port) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.ofPlatform().daemon().start(() -> relay(client, port));
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    System.err.println("the relay to port " + port + " cannot accept: " + e);
                }
            }
        }
    }

    private void relay(Socket client, int port) {
        AtomicBoolean answered = new AtomicBoolean(true);
        try (client; Socket server = new Socket(GatewayProcess.LOOPBACK, port)) {
            Thread.ofPlatform().daemon().start(() -> carry(server, client, () -> answered.set(true)));
            carry(client, server, () -> requests.addAndGet(answered.getAndSet(false) ? 1 : 0));
        } catch (IOException e) {
            System.err.println("the relay cannot reach port " + port + ": " + e);
        }
    }

    private void carry(Socket from, Socket to, Runnable onBytes) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                bytes.addAndGet(read);
                onBytes.run();
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException ended) {
            // Either side may hang up at any time, and the other learns it by the closed socket.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
