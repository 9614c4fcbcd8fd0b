package io.lazuli.host.code;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.net.listen.BlockingListeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The JDK's HTTP server around the handler of one web instance. */
final class HandlerServer {

    /** Of one instance. Gateways have lower limits, and answer busy. */
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int BACKLOG_CONNECTIONS = 1_024;
    /** Much longer than a gateway keeps a connection. */
    private static final int MAX_IDLE_SECONDS = 120;
    /** Of a request body that the handler has not read. With more the connection is reset, which can lose the answer. */
    private static final int MAX_SKIPPED_BYTES = 64 << 20;
    /**
     * The server waits for its sockets in synchronized methods. Before this version of Java that pins a virtual thread to its
     * carrier, so a few slow clients would stop every instance in the JVM.
     */
    private static final int FIRST_JAVA_WITHOUT_PINNING = 24;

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

    private final HttpServer server;
    private final ExecutorService requests;
    private final HttpHandler handler;
    private final InstanceLog log;

    private HandlerServer(HttpServer server, String name, HttpHandler handler, InstanceLog log) {
        this.server = server;
        this.handler = handler;
        this.log = log;
        this.requests = Runtime.version().feature() >= FIRST_JAVA_WITHOUT_PINNING
                ? Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory())
                : Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name(name).factory());
    }

    /** @param name of the threads that call the handler */
    static HandlerServer start(InetSocketAddress address, String name, HttpHandler handler, InstanceLog log) throws IOException {
        HandlerServer started = new HandlerServer(
                BlockingListeners.http(address, BACKLOG_CONNECTIONS), name, handler, log);
        started.server.createContext("/", started::serve);
        started.server.setExecutor(started.requests);
        started.server.start();
        return started;
    }

    int port() {
        return server.getAddress().getPort();
    }

    /**
     * Takes no more requests and returns when no handler runs. Requests that are under way after {@code graceMillis} lose their
     * connections and are interrupted. An interrupt of the caller ends the waiting; the port is closed then too.
     */
    void stop(long graceMillis) throws InterruptedException {
        // The server's own delay is of no use: it waits for exchanges that have failed, and on Java 21 also when there are none.
        requests.shutdown();
        try {
            requests.awaitTermination(graceMillis, TimeUnit.MILLISECONDS);
        } finally {
            server.stop(0);
            requests.shutdownNow();
        }
        requests.awaitTermination(Long.MAX_VALUE, TimeUnit.MILLISECONDS);
    }

    /** An exception from here makes the server close the connection and forget it. An Error would not. */
    private void serve(HttpExchange received) throws IOException {
        Thread.currentThread().setContextClassLoader(handler.getClass().getClassLoader());
        RoleOutput.to(log);
        HandlerExchange exchange = new HandlerExchange(received);
        CurrentRequest.enter(received.getRequestHeaders());
        try {
            handler.handle(exchange);
            exchange.finish();
        } catch (Throwable e) {
            if (!exchange.clientIsGone()) {
                log.write("ERROR", received.getRequestMethod() + " " + received.getRequestURI().getRawPath() + " failed", e);
            }
            exchange.fail();
        } finally {
            CurrentRequest.leave();
        }
    }
}
