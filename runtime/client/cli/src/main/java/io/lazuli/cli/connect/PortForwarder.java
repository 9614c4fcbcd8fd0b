package io.lazuli.cli.connect;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives each connection to a local port a tunnel of its own, and two threads. */
public final class PortForwarder {

    /** Further clients wait in the port's backlog. */
    static final int MAX_CONNECTIONS = 128;

    private final ServerSocketChannel listener;
    private final Supplier<TunnelConnection> tunnels;
    private final Consumer<String> problems;
    private final Semaphore places = new Semaphore(MAX_CONNECTIONS);
    private volatile Optional<AdminException> denial = Optional.empty();

    /** @param problems is told why a connection has failed, on any thread */
    public PortForwarder(ServerSocketChannel listener, Supplier<TunnelConnection> tunnels, Consumer<String> problems) {
        this.listener = listener;
        this.tunnels = tunnels;
        this.problems = problems;
    }

    /**
     * Serves until the listener is closed.
     *
     * @throws AdminException when the cloud no longer admits the caller
     */
    public void run() throws IOException, InterruptedException {
        try {
            while (true) {
                places.acquire();
                Socket local = listener.accept().socket();
                Thread.ofPlatform().daemon().name("tunnel-receive").start(() -> serve(local));
            }
        } catch (ClosedChannelException closed) {
            if (denial.isPresent()) {
                throw denial.get();
            }
        }
    }

    private void serve(Socket local) {
        try (local) {
            forward(local);
        } catch (IOException | InterruptedException | AdminException | CliException e) {
            problems.accept(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        } finally {
            places.release();
        }
    }

    private void forward(Socket local) throws IOException, InterruptedException {
        local.setTcpNoDelay(true);
        // A failure resets the connection, so that its client does not take a part of an answer for the whole.
        local.setSoLinger(true, 0);
        try (TunnelConnection tunnel = tunnels.get()) {
            Thread.ofPlatform().daemon().name("tunnel-send").start(() -> send(local, tunnel));
            tunnel.receiveInto(local);
            local.setSoLinger(false, 0);
        } catch (AdminException e) {
            if (!e.isDenial()) {
                throw e;
            }
            denial = Optional.of(e);
            listener.close();
        }
    }

    private static void send(Socket local, TunnelConnection tunnel) {
        try {
            tunnel.sendFrom(local);
        } catch (IOException | InterruptedException e) {
            tunnel.cut(e.getMessage());
        }
    }
}
