package io.lazuli.testing;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP proxy for the connections of one node to one port of another. While it is cut, nothing passes and nobody is told, as
 * in a network that loses all packets. Afterwards the connections go on where they stood, unless an end has given up.
 */
final class Wire implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Wire.class);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int BACKLOG = 50;

    private final ServerSocket entrance;
    private final InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private boolean cut;

    Wire(InetSocketAddress target) throws IOException {
        this.target = target;
        this.entrance = new ServerSocket(0, BACKLOG, target.getAddress());
        spawn(this::accept);
    }

    InetSocketAddress entrance() {
        return new InetSocketAddress(target.getAddress(), entrance.getLocalPort());
    }

    synchronized void setCut(boolean isCut) {
        cut = isCut;
        notifyAll();
    }

    /** Closes the connections, as the end of a process does. */
    void reset() {
        sockets.forEach(this::close);
    }

    @Override
    public void close() {
        close(entrance);
        reset();
        setCut(false);
    }

    private synchronized void awaitWhole() throws InterruptedException {
        while (cut) {
            wait();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = entrance.accept();
                sockets.add(caller);
                spawn(() -> connect(caller));
            }
        } catch (IOException e) {
            LOG.debug("the wire to {} takes no more connections: {}", target, e.toString());
        }
    }

    private void connect(Socket caller) {
        Socket called = new Socket();
        sockets.add(called);
        try {
            awaitWhole();
            called.connect(target);
            caller.setTcpNoDelay(true);
            called.setTcpNoDelay(true);
        } catch (IOException | InterruptedException e) {
            LOG.debug("no connection to {}: {}", target, e.toString());
            close(caller);
            close(called);
            return;
        }
        spawn(() -> copy(called, caller));
        copy(caller, called);
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int bytes = read(from, buffer); bytes >= 0; bytes = read(from, buffer)) {
                to.getOutputStream().write(buffer, 0, bytes);
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("a connection to {} has ended: {}", target, e.toString());
        } finally {
            close(from);
            close(to);
        }
    }

    /** Holds back also that the connection has ended. */
    private int read(Socket from, byte[] buffer) throws IOException, InterruptedException {
        try {
            return from.getInputStream().read(buffer);
        } finally {
            awaitWhole();
        }
    }

    private void close(Closeable socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a socket of the wire to {} did not close: {}", target, e.toString());
        }
    }

    /** Not a virtual thread: a wait in a monitor would hold its carrier, which the nodes need. */
    private void spawn(Runnable work) {
        Thread.ofPlatform().daemon().name("test-wire-" + target.getPort()).start(work);
    }
}
