package io.lazuli.host.code;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.host.JdkServers;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.host.log.InstanceLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** The JDK's HTTP server around the handler of one web instance. */
final class HandlerServer {

    private final HttpServer server;
    private final ExecutorService requests;
    private final HttpHandler handler;
    private final InstanceLog log;

    private HandlerServer(HttpServer server, String name, HttpHandler handler, InstanceLog log) {
        this.server = server;
        this.handler = handler;
        this.log = log;
        this.requests = JdkServers.threads(name);
    }

    /** @param name of the threads that call the handler */
    static HandlerServer start(InetSocketAddress address, String name, HttpHandler handler, InstanceLog log) throws IOException {
        HandlerServer started = new HandlerServer(JdkServers.bind(address), name, handler, log);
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
        // The server's own delay is of no use: it waits for exchanges that have failed.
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
