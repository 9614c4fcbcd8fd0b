package io.lazuli.host;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.net.listen.BlockingListeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Makes the JDK's HTTP servers of nodes and role hosts. All of one JVM have the same settings. */
public final class JdkServers {

    /** Of one server. Gateways have lower limits, and answer busy. */
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int BACKLOG_CONNECTIONS = 1_024;
    /** Much longer than a gateway keeps a connection. */
    private static final int MAX_IDLE_SECONDS = 120;
    /** Of a request body that the handler has not read. With more the connection is reset, which can lose the answer. */
    private static final int MAX_SKIPPED_BYTES = 64 << 20;

    // The JDK reads these once, for its first server. What an operator has set stays.
    static {
        Map.of(
                "sun.net.httpserver.nodelay", "true",
                "sun.net.httpserver.idleInterval", Integer.toString(MAX_IDLE_SECONDS),
                "sun.net.httpserver.drainAmount", Integer.toString(MAX_SKIPPED_BYTES),
                // Beyond this limit the server closes a connection after its answer, without saying so.
                "sun.net.httpserver.maxIdleConnections", Integer.toString(MAX_CONNECTIONS),
                "jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS))
                .forEach(System.getProperties()::putIfAbsent);
    }

    private JdkServers() {}

    /** It has not started. */
    public static HttpServer bind(InetSocketAddress address) throws IOException {
        return BlockingListeners.http(address, BACKLOG_CONNECTIONS);
    }

    /** Has a thread of this name for each request. */
    public static ExecutorService threads(String name) {
        return Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory());
    }
}
