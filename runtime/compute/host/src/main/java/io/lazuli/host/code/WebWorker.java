package io.lazuli.host.code;

import com.sun.net.httpserver.HttpHandler;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkerRole;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A handler as a worker whose work is to serve it, so that both kinds are started, stopped and given up in one way. */
final class WebWorker implements WorkerRole {

    private final CodeSpec spec;
    private final HttpHandler handler;
    private final InstanceLog log;
    private HandlerServer server;

    WebWorker(CodeSpec spec, HttpHandler handler, InstanceLog log) {
        this.spec = spec;
        this.handler = handler;
        this.log = log;
    }

    @Override
    public void onStart(RoleContext context) throws Exception {
        if (handler instanceof WebRole role) {
            role.onStart(context);
        }
        CodePlace place = spec.place();
        try {
            server = HandlerServer.start(new InetSocketAddress(place.host(), place.port()), context.instanceId(), handler, log);
        } catch (IOException e) {
            stopRole(context);
            throw new IOException("cannot listen on port " + place.port() + " of " + place.host() + ": " + e.getMessage(), e);
        }
        log.write("INFO", "listening on port " + server.port());
    }

    @Override
    public void run(RoleContext context) throws Exception {
        context.stopped().toCompletableFuture().get();
    }

    /** The last part of the stop timeout is left for interrupted handlers and for the role's own cleaning up. */
    @Override
    public void onStop(RoleContext context) throws Exception {
        server.stop(spec.stopTimeoutMillis() - Math.min(spec.interruptAfterMillis(), spec.stopTimeoutMillis() / 2));
        stopRole(context);
    }

    private void stopRole(RoleContext context) throws Exception {
        if (handler instanceof WebRole role) {
            role.onStop(context);
        }
    }
}
