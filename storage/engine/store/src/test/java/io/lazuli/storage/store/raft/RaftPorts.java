package io.lazuli.storage.store.raft;

import io.lazuli.storage.store.raft.transport.LogSpaceGuard;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.Starts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens Raft ports again that were open before: for a moment such a port may be somebody's own end of a connection. */
public final class RaftPorts {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_MILLIS = 20;
    /** Below the ports that the system gives away, and below those of clouds. */
    private static final int FIRST_PORT = 3_000;
    private static final int PORTS = 7_000;
    private static final AtomicInteger NEXT = new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private RaftPorts() {}

    /** A free port that no other test of this JVM gets, also not while its node is stopped. */
    public static int unused() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int port = FIRST_PORT + NEXT.getAndIncrement() % PORTS;
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (BindException taken) {
                if (attempt == PORTS) {
                    throw taken;
                }
            }
        }
    }

    public static RaftHost start(RaftSettings settings) throws IOException {
        return start(settings, Starts.untold());
    }

    public static RaftHost start(RaftSettings settings, Starts starts) throws IOException {
        long start = System.nanoTime();
        while (true) {
            try {
                return RaftHost.start(settings, LogSpaceGuard.UNLIMITED, starts);
            } catch (IOException taken) {
                if (System.nanoTime() - start > PATIENCE_NANOS) {
                    throw taken;
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
