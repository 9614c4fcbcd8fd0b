package io.lazuli.net.tls;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads for the arithmetic of handshakes. They end when they are idle. The ports bound their work. */
final class HandshakeThreads {

    private static final long IDLE_SECONDS = 10;

    private HandshakeThreads() {}

    static Executor named(String prefix) {
        int threads = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), Thread.ofPlatform().name(prefix, 1).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
