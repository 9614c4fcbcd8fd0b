package io.lazuli.gateway.tcp;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.files.SystemErrors;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Tells the other nodes of a machine that their own cloud listens on a public port. Linux would let any cloud of the same user
 * join it, and the port has no protocol in which to ask. A claim is an abstract Unix socket, so it ends with its process.
 */
public final class PortClaim implements Closeable {

    private static final int MAX_NODES_PER_MACHINE = 128;
    private static final int MAX_LOCK_ATTEMPTS = 100;
    private static final long LOCK_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Socket socket;

    private PortClaim(Socket socket) {
        this.socket = socket;
    }

    /**
     * Runs {@code listen} if the port is free, or if a node of this cloud has it. It blocks, and needs the epoll transport.
     *
     * @throws IOException with a message for people
     */
    public static PortClaim acquire(String cloud, HostPort address, Runnable listen) throws IOException {
        String prefix = UUID.nameUUIDFromBytes((cloud + " " + address).getBytes(StandardCharsets.UTF_8)) + "/";
        PortClaim lock = lock(address);
        try (lock) {
            List<String> free = new ArrayList<>();
            for (int slot = 0; slot < MAX_NODES_PER_MACHINE; slot++) {
                Optional<PortClaim> probe = tryBind(prefix + slot);
                if (probe.isPresent()) {
                    probe.get().close();
                    free.add(prefix + slot);
                }
            }
            if (free.isEmpty() || (free.size() == MAX_NODES_PER_MACHINE && isTaken(address))) {
                throw taken(address);
            }
            listen.run();
            return tryBind(free.getFirst()).orElseThrow(() -> taken(address));
        }
    }

    private static PortClaim lock(HostPort address) throws IOException {
        for (int attempt = 0; attempt < MAX_LOCK_ATTEMPTS; attempt++) {
            Optional<PortClaim> lock = tryBind("lock/" + address.port());
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_RETRY_NANOS);
        }
        throw taken(address);
    }

    private static Optional<PortClaim> tryBind(String name) throws IOException {
        Socket socket = Socket.newSocketDomain();
        try {
            socket.bind(new DomainSocketAddress("\0lazuli-public-port/" + name));
            return Optional.of(new PortClaim(socket));
        } catch (IOException e) {
            socket.close();
            if (!SystemErrors.isAddressInUse(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static boolean isTaken(HostPort address) throws IOException {
        try (java.net.Socket probe = new java.net.Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(address.host(), address.port()));
            return false;
        } catch (IOException e) {
            if (!SystemErrors.isAddressInUse(e)) {
                throw e;
            }
            return true;
        }
    }

    private static IOException taken(HostPort address) {
        return new IOException(address + " is taken by another process");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
